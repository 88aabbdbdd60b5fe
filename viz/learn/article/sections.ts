/** The article about the election. `html.ts` makes a page of it, and `SectionCard.tsx` shows one section in the player. `**word**` defines a word. */
import type { TextsOf } from '../../../scenarios/text/catalogue.ts';

export interface Section {
  /** Its anchor in the article, and `lesson=NAME` in the player. */
  readonly name: string;
  /** The lessons that it has replaced. */
  readonly aliases?: readonly string[];
  readonly title: string;
  /** A class sees these two instead of the text. */
  readonly question: string;
  readonly answer: string;
  /** Paragraphs are separated by line breaks. */
  readonly before: string;
  /** The address of its figure. */
  readonly figure: string;
  /** The one thing to try. */
  readonly task: string;
  readonly after: string;
  /** With which a reader checks what the section claims. */
  readonly command?: string;
}

export type SectionTexts = TextsOf<
  typeof sections,
  'title' | 'question' | 'answer' | 'before' | 'task' | 'after'
>;

const CUT = 'story=all-at-once&seed=2&tickTime=500&format=3&from=1.9&layers=votes,logs,plain,actions,brief';
const SETTLED = 'story=all-at-once&seed=2&format=3&from=1.9';
const NUMBERS = 'story=all-at-once&servers=3&view=election';

export const sections = [
  {
    name: 'quorum',
    aliases: ['one-server', 'copies'],
    title: 'Five fresh servers',
    question: 'They start in the order 1 to 5. Which will lead?',
    answer: '3, the largest id in the first quorum. 4 and 5 come too late.',
    before: `Each server has a number, its **id**. A server that knows no leader sends a **vote** to the others, at first for itself. When it hears of a better candidate, it changes its vote. Between servers with equal data, the larger id is better.
A leader needs the votes of more than half of all servers, running or not. Such a majority is a **quorum**: three of five. In the figure, each vote is a yellow dot with the id of its voter, and stands beside its candidate. Server 1 has started, and votes for itself.`,
    figure: 'story=fresh-five&from=0.5&layers=votes,plain',
    task: 'Press Next to start the others one by one, until the votes of a candidate reach the line.',
    after: `Server 3 wins because it is the best of the first three. Once a server knows of a quorum, it waits 200 milliseconds for a better vote (the yellow arc). Then 3 is **elected**, and gets an open crown. When a quorum has copied its data, 3 is **established**, and turns solid.
Servers 4 and 5 have larger ids, but they come too late. A quorum tells them who leads, and they become **followers**, like 1 and 2. The line of a follower is dashed until it is up to date.`,
  },
  {
    name: 'kill',
    title: 'Leader after leader',
    question: 'How many of five servers may fail?',
    answer: 'Two. The other three are still a quorum.',
    before: `When a leader dies, its connections close. So its followers notice at once, and vote again. This time all five started together, so 5 leads.`,
    figure: `${SETTLED}&do=2s kill 5&do=3s kill 4&do=4s kill 3&layers=votes,plain,actions,brief`,
    task: 'Press Kill beside the leader. Then kill the next leader, and the one after that.',
    after: `Four servers elect 4, and then three elect 3. The last two elect nobody: they agree, but a quorum is still three of five. So five servers survive the loss of two.`,
  },
  {
    name: 'write',
    title: 'How a write is saved',
    question: 'How many servers must have a write before it is committed?',
    answer: 'Three of five, so each later quorum has a copy.',
    before: `A program that uses ZooKeeper is a **client**. To change the data, it sends a **write** to any server, which passes it to the leader. Each server keeps the writes in a list on its disk, its **log**.
The leader **proposes** the write to its followers. Each follower adds the write to its log, and replies with an acknowledgement, or **ACK**. When a quorum has the write, the leader **commits** it: from now on the write counts. The leader tells the followers so, and the client gets its answer. Below, a client sets a value named /colour to "green".`,
    figure:
      'story=all-at-once&do=1s open 1&do=2s write 1 /colour=green session kept&format=3&from=1.9&layers=logs,clients,plain',
    task: 'Press Next. A log entry is hollow until its server knows of the commit.',
    after: `Three are enough, because any two groups of three among five share a server. So whichever quorum elects the next leader, one of its voters has "green". The election must let such a server win.`,
  },
  {
    name: 'reads',
    aliases: ['stale'],
    title: 'Reads',
    question: '"green" is committed. What does bob read through server 2?',
    answer: 'The old "red". After sync, he reads "green".',
    before: `A **read** needs no quorum: each server answers from its own data. Below, alice has just changed /colour from "red" to "green". The leader's messages take half a second to reach server 2, where bob has already read "red".`,
    figure:
      'story=all-at-once&servers=3&do=1s create /colour=red by alice through 3&do=1.2s get /colour by bob through 2&do=1.5s delay 3>2 500ms&do=2s set /colour=green by alice&do=2.1s get /colour by bob&do=2.2s get /colour sync by bob&format=3&from=2.05&layers=logs,clients,plain',
    task: 'Press Next, and compare the next two values that bob gets.',
    after: `The first read is fast, but old. Before the second, bob calls **sync**, which waits until his server has caught up with the leader. That is not a strict guarantee: a leader that has just been replaced, and does not know it yet, still answers sync.`,
  },
  {
    name: 'newest',
    title: 'Unequal logs after a crash',
    question: 'Who will lead? What could be lost if another server led?',
    answer: 'The server with the largest zxid. Its last entry may be a committed write.',
    before: `The time in office of one leader is an **epoch**: the first leader has epoch 1, the next has epoch 2. Each log entry gets a **zxid**: its epoch and a counter. So 1.4 is the fourth entry of epoch 1, and 2.1 is later than 1.9.
A vote names the last zxid of its candidate. The larger zxid wins, and the id decides only between equal zxids. Below are three servers, of which two are a quorum. They start again after a power failure, which has left their logs unequal.`,
    figure: `${NUMBERS}&seed=3&zxid.1=1.4&zxid.2=1.3&zxid.3=1.3&layers=votes,logs`,
    task: 'The yellow column decides. Change a zxid so that server 2 wins.',
    after: `The winner cannot know which of its last entries were committed. So it keeps and commits them all, and sends the others what they lack (DIFF). That is how a committed write survives its leader.`,
  },
  {
    name: 'epoch',
    title: 'A later epoch, or a longer log',
    question: 'Who will lead? What becomes of the other log?',
    answer: 'The later epoch wins. The loser removes the entries that the winner lacks.',
    before: `A leader that has written nothing yet leaves no trace in any log. So each server also stores its **currentEpoch**: the epoch of the last leader whose data it has accepted. An election compares it before the zxid.
Below, server 2 led epoch 1, lost contact, and added 1.3 and 1.4 to its own log alone. Servers 1 and 3 began epoch 2 without it, but the power failed before their first write. Now 1 and 2 start again.`,
    figure: `${NUMBERS}&seed=3&zxid.1=1.2&epoch.1=2&zxid.2=1.4&epoch.2=1&zxid.3=1.2&epoch.3=2&start.3=never&layers=votes,logs,epochs`,
    task: 'Make the log of server 2 longer: it still loses. Then give it epoch 2.',
    after: `When epoch 2 began, a quorum agreed that the log ends at 1.2, and clients may have read that state. If server 2 won, it would change a history that was already settled. So server 2 loses, and removes 1.3 and 1.4 (TRUNC), which were never committed.`,
  },
  {
    name: 'rounds',
    title: 'Late votes, and rounds',
    question: 'Does the server with the highest round win?',
    answer: 'Not by its round. The others move to it, and then epoch, zxid and id decide.',
    before: `Messages can be late, and a vote from an earlier election must not count in this one. So each server counts its elections since it started. That number is its **round**, and each vote carries it.
A server ignores a vote of an earlier round. When it gets a vote of a later round, it moves to that round and forgets the votes that it has counted. It then votes for the better of itself and that candidate. Below, 1 and 3 have just restarted, while 2 is in its fourth election.`,
    figure: `${NUMBERS}&seed=2&zxid.1=1.4&zxid.2=1.3&zxid.3=1.3&round.2=4&layers=votes,logs,epochs,rounds`,
    task: 'Play the election, and watch 2 ignore a vote. Does a higher round help it?',
    after: `A round decides which votes are counted together, not who wins. Within a round, servers compare the epoch, then the zxid, then the id.`,
  },
  {
    name: 'cut',
    aliases: ['why-not', 'split-brain'],
    title: 'Cut the network',
    question: '1 and 5 get "red", the others "blue". Which stays?',
    answer: '"blue". Only its side has a quorum.',
    before: `When the network fails, both sides keep running, and the messages just stop. Servers give up on each other after a long silence: a **timeout**, drawn as a shrinking arc. A leader that no longer reaches a quorum has a dashed crown.
The danger is **split brain**: two leaders that both commit writes. Here leader 5 is cut off with server 1, and is asked to save "red". Later the other side is asked to save "blue".`,
    figure: `${CUT}&do=1.5s open 5&do=2s partition 1,5|2,3,4&do=2.2s write 5 /colour=red session kept&do=6s write 4 /colour=blue client 2&do=7s heal all`,
    task: 'Press Next, and watch "red" and "blue" in the logs.',
    after: `Server 5 reaches only two of five, so "red" is never committed. The other three elect a leader and commit "blue". When the network heals, 1 and 5 get a whole copy of the new leader's data (SNAP), and lose "red". No client was told that "red" is saved.`,
  },
  {
    name: 'clocks',
    title: 'The clocks',
    question: 'Short timeouts end an outage sooner. Why not make them very short?',
    answer: 'A slow follower is then dropped, or never joins.',
    before: `Three settings make the timeouts. **tickTime** is their unit, and the leader pings its followers twice a tick. A follower has **initLimit** ticks to join the leader. After that, each gives up on the other after **syncLimit** ticks of silence.
Below, server 1 starts with a disk that needs 3 seconds to store an epoch. Then server 2 pauses for 3 seconds. At last the leader freezes: it is paused for good, and its connections stay open.`,
    figure:
      'story=all-at-once&start.1=2s&tickTime=2000&initLimit=10&syncLimit=5&until=52s&do=1s write 5 /colour=green&do=1.5s slowDisk 1 3s operations write&do=12s pause 2 for 3s&do=20s pause 5&format=3&from=1.9&layers=votes,clocks,brief',
    task: 'Freeze the leader. Then shorten the timeouts until a follower suffers.',
    after: `A frozen leader stops the writes for about syncLimit × tickTime, counted from its last ping. But no server can tell a frozen server from a slow one. So syncLimit must cover the longest pause, and initLimit the time to copy the data.`,
  },
  {
    name: 'discovery',
    title: 'The old leader returns',
    question: 'Leader 3 is cut off, and later reaches 1. Will 1 follow it?',
    answer: 'No. In ZAB’s discovery phase, 1 has promised epoch 2, and so refuses a leader of epoch 1.',
    before: `ZooKeeper's protocol is **ZAB**, ZooKeeper Atomic Broadcast. After the election, it has three phases. In **discovery**, the winner proposes a new epoch, and a quorum **promises** never to follow an earlier one: each stores it as its **acceptedEpoch**. In **synchronisation**, they copy its log. In **broadcast**, it commits writes.
Below, leader 3 is cut off, and believes that it still leads. Servers 1 and 2 begin epoch 2, but 2 crashes at once. Then the cut moves, and an old vote for 3 reaches 1.`,
    figure:
      'story=all-at-once&servers=3&start.1=3s&round.3=5&until=5.5s&do=1s write 3 /colour=green&do=1.5s delay 1-3 120ms&do=2s partition 3|1,2&do=2.5s kill 2&do=3s start 2&do=3.2115s kill 2&do=4s partition 1,3|2&format=3&from=2.9&layers=votes,logs,epochs,promises,brief',
    task: 'Press Next, and watch what server 1 has promised.',
    after: `Server 1 votes for 3, because a vote does not compare promises. But 3 offers epoch 1, and 1 refuses. Once a quorum has promised a new epoch, the old leader cannot gather a quorum again, so it cannot commit behind the back of the new one.`,
  },
  {
    name: 'half',
    title: 'If half were enough',
    question: 'Two of four count as a quorum. How many sides of a cut can commit?',
    answer: 'Both: two halves need not share a server.',
    before: `Why must a quorum be more than half? These four servers have an **injected bug**, which we have put in on purpose: two of them count as a quorum. The network is cut in the middle, and each side gets a write.`,
    figure: `${CUT}&servers=4&variants=half-is-a-quorum&do=1.5s open 4&do=2s partition 1,2|3,4&do=2.2s write 4 /colour=red session kept&do=6s write 2 /colour=blue client 2`,
    task: 'Press Next until both sides have committed a write.',
    after: `This is split brain: two halves need not share a server; two majorities always do. Without the bug, neither side could write: ZooKeeper stops rather than disagree.`,
  },
  {
    name: 'break',
    title: 'Break a rule',
    question: 'What goes wrong without this rule?',
    answer: 'One failing run shows why a rule is needed.',
    before: `A **fuzzer** tries random faults until a run does harm, and then shrinks that run to a short story. This one runs in your browser.`,
    figure:
      'story=all-at-once&servers=3&variants=ack-before-sync&from=1.9&layers=search,votes,logs,epochs,brief',
    task: 'Switch off a rule, predict the harm, and press Find a failure. Then restore the rule.',
    after: `The list beside the failure shows the argument for why ZAB is safe, and marks with ✗ the step that the rule protects. One failure shows that a rule is needed. Runs without a failure are evidence, not proof.`,
  },
  {
    name: 'real-bug',
    title: 'The split brain that ZooKeeper really has',
    question: 'Three servers grow to five. Which two quorums share no server?',
    answer: '1, 2 of the old list, and 3, 4, 5 of the new.',
    before: `Two majorities share a server only if they are majorities of the same list. A change to the list of voters, the **configuration**, is committed like a write. Until a server learns of the commit, it keeps the new list in a file, as **pending**, and needs a quorum of both lists.
Below, three servers grow to five. Just as the change commits, 1 and 2 are cut off. They stop serving, so an operator restarts them, twice.`,
    figure:
      'story=grow-at-once&until=65s&do=20.018941s/1 partition 1,2|3,4,5 for 60s&do=40s restart 1,2&do=50s restart 1,2&do=60s write 3 /x=1&format=3&from=19.9&layers=votes,members,logs,plain,brief',
    task: 'Press Next, and watch the dashed, pending list beside server 2.',
    after: `A starting server reads that file and deletes it: that is the bug, because it takes its lists from files, and not from its log. After the second restart, 1 and 2 know only the old list, in which they are a quorum. So 2 leads the old list, while 3 leads the new one. A client writes "x=1" through 3, and is told that it is saved; 1 and 2 never get it.
ZooKeeper 3.10.0 has this bug, and the story has split real servers of 3.8.0. This command finds it:`,
    command: 'zablab fuzz grow-at-once --find split-brain',
  },
  {
    name: 'playground',
    title: 'The playground',
    question: 'How can you stop all writes?',
    answer: 'Leave no three running servers connected.',
    before: 'Each action plays quickly to its result; Back shows the steps.',
    figure: `${SETTLED}&layers=votes,logs,plain,actions`,
    task: 'Choose a server to kill it or write through it. Drag a line to cut the network.',
    after: '',
  },
] as const satisfies readonly Section[];

/** It begins after three writes, so that the logs are not empty. The page has that run at once. */
export const OPENING_FIGURE = 'story=steady-writes&from=2&layers=votes,logs,clients,plain,kill,traffic,live';

/** What stands around the sections. */
export const frame = {
  title: 'How ZooKeeper elects a leader',
  invitation: 'A client writes to these five servers. Kill their leader.',
  explanation:
    'The figure repeats a few seconds in slow motion. Each triangle is a message, and each bar a saved change. When the leader dies, the others vote until most of the five agree. This page explains those rules, and what goes wrong without them.',
  lead: 'Apache ZooKeeper stores small pieces of data that many programs depend on. It keeps a copy on each of several servers, so that some may fail. To keep the copies equal, the servers elect one **leader**, which puts all changes in one order.',
  about:
    "25 minutes. Each figure is a live run of zablab, a simulator of ZooKeeper. Except for the real bug near the end, the figures show the protocol with zablab's fixes of ZooKeeper's open bugs.",
  language: 'English',
  task: 'Try it:',
  outcome: 'What happens',
  figure: 'Figure',
  needsScript: 'The figures need JavaScript.',
  embed: 'Embed this figure',
  copied: 'The HTML is copied',
  showFigure: 'Show the figure of this section',
  inClass: 'Show it section by section, for a class',
  raft: 'If you know Raft',
  /** Rows are separated by line breaks, and cells by bars. */
  comparison: `Subject|Raft|ZooKeeper
Time in office|A term, which a candidate begins.|An epoch, which the winner proposes after the election.
Place in the log|A term and an index. The index never restarts.|A zxid. Its counter restarts in each epoch.
Votes|One per term, stored on disk. Random timeouts resolve ties.|A vote moves to a better candidate. The id resolves ties.
Who can win|A server whose log is at least as new as those of a majority.|The best currentEpoch, zxid and id in a quorum. In the Zab paper any server can, and fetches the best log.
Refusing an old leader|By currentTerm.|By acceptedEpoch.
Entries of earlier leaders|Committed only together with an entry of the current term.|Committed in synchronisation, before any new write.
Repairing a log|The leader looks for the last common entry while it serves.|DIFF, TRUNC or SNAP, before the follower serves.
Reads|The leader answers, after a majority confirms that it still leads.|Any server answers, perhaps with an old value.`,
  sources: 'Sources',
  further: 'Open zablab for more lessons, elections of your own, and other real bugs.',
};

export const sources = [
  {
    title: 'Junqueira, Reed, Serafini: Zab: High-performance broadcast for primary-backup systems (DSN 2011)',
    url: 'https://doi.org/10.1109/DSN.2011.5958223',
  },
  {
    title: 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (USENIX ATC 2014)',
    url: 'https://www.usenix.org/conference/atc14/technical-sessions/presentation/ongaro',
  },
  {
    title: 'Apache ZooKeeper: Dynamic Reconfiguration',
    url: 'https://zookeeper.apache.org/doc/r3.10.0/admin-ops/dynamic-reconfiguration/',
  },
  {
    title: 'Apache ZooKeeper: FastLeaderElection.java',
    url: 'https://github.com/apache/zookeeper/blob/081c2a03b87313a677ef0fac56b5d5f0636f223f/zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FastLeaderElection.java',
  },
];
