/** The article about the election. `html.ts` makes a page of it, and `SectionCard.tsx` shows one section in the player. `**word**` defines a word. */
import type { TextsOf } from '../../../scenarios/text/catalogue.ts';

export interface Section {
  /** Its anchor in the article, and `lesson=NAME` in the player. */
  readonly name: string;
  /** The lessons that it has replaced. */
  readonly aliases?: readonly string[];
  readonly title: string;
  /** Paragraphs are separated by line breaks. */
  readonly before: string;
  /** The address of its figure. */
  readonly figure: string;
  /** The one thing to try. */
  readonly task: string;
  readonly after: string;
}

export type SectionTexts = TextsOf<typeof sections, 'title' | 'before' | 'task' | 'after'>;

const CUT = 'story=all-at-once&seed=2&tickTime=500&format=3&from=1.9&layers=votes,logs,plain,actions';
const NUMBERS = 'story=all-at-once&seed=3&servers=3&view=election';

export const sections = [
  {
    name: 'quorum',
    aliases: ['one-server', 'copies'],
    title: 'Five fresh servers',
    before: `Each server has a number, its **id**. A server that knows no leader sends a **vote** to the others, at first for itself. When it hears of a better candidate, it changes its vote. Between servers with equal data, the larger id is better.
A leader needs the votes of more than half of all servers, running or not. Such a majority is a **quorum**: three of five. In the figure, each vote is a yellow dot with the id of its voter, and stands beside its candidate. Server 1 has started, and votes for itself.`,
    figure: 'story=fresh-five&from=0.5&layers=votes,plain',
    task: 'Press Next to start the others one by one, until the votes of a candidate reach the line.',
    after: `Server 3 wins because it is the best of the first three. The dots show how all servers vote now; each server learns of these votes a moment later, as the messages arrive. Once a server knows of a quorum, it waits 200 milliseconds for a better vote, which the figure shows as a yellow arc. Then 3 is **elected**, and gets an open crown. When a quorum has also connected to server 3 and copied its data, server 3 is **established**: it turns solid, and begins to work.
Servers 4 and 5 have larger ids, but they come too late. A quorum tells them who leads, and they become **followers** of that leader, as 1 and 2 are. A line joins each follower to its leader; it is dashed until the follower is up to date.`,
  },
  {
    name: 'kill',
    title: 'Kill the leader',
    before: `When the process of a leader dies, its connections close. So its followers notice at once, and vote again. This time all five servers have started together, which is why 5 leads.`,
    figure:
      'story=all-at-once&seed=6&do=1s read 5 /&do=2s kill 5&format=3&from=1.9&layers=votes,plain,actions',
    task: 'Press Kill beside the leader. Then kill the next leader, and the one after that.',
    after: `The four remaining servers elect server 4. When server 4 is killed, the three remaining servers elect server 3. The last two elect nobody: they agree, but a quorum is still three of five. So five servers survive the loss of two.`,
  },
  {
    name: 'write',
    title: 'A write needs a quorum, too',
    before: `A program that uses ZooKeeper is a **client**. To change the data, it sends a **write** to any server, which passes it to the leader. A server answers a read from its own copy. Each server keeps the writes in a list on its disk, its **log**.
The leader **proposes** the write to its followers. Each follower adds the write to its log, and replies with an acknowledgement, or **ACK**. When a quorum has the write, the leader **commits** it: from now on the write counts. The leader tells the followers so, and the client gets its answer. In the figure, the client sets a value named /colour to "green", and each arrow is a message.`,
    figure:
      'story=all-at-once&do=1s open 1&do=2s write 1 /colour=green session kept&format=3&from=1.9&layers=logs,clients,plain',
    task: 'Press Next to follow the write. In the log of a server it is hollow at first, and solid once that server knows of the commit.',
    after: `The leader does not wait for all five. Three are enough, because any two groups of three among five share a server. So whichever quorum elects the next leader, one of its voters has "green". The election only has to make sure that such a server wins.`,
  },
  {
    name: 'newest',
    title: 'After a crash, the newest log wins',
    before: `To compare logs, ZooKeeper numbers their entries. The time in office of one leader is an **epoch**: the first leader has epoch 1, the next has epoch 2. Each entry gets a **zxid**, which is its epoch and a counter. So 1.4 is the fourth entry of epoch 1, and 2.1 is later than 1.9.
A vote names the last zxid of its candidate. The larger zxid wins, and the id decides only between equal zxids. Below are three servers, of which two are a quorum. They start again after a power failure, which has left their logs unequal.`,
    figure: `${NUMBERS}&zxid.1=1.4&zxid.2=1.3&zxid.3=1.3&layers=votes,logs`,
    task: 'The yellow column decides. Change a last zxid with − and +, so that server 2 wins.',
    after: `The winner cannot know which of its last entries were committed. So it keeps all its entries, sends the other servers the entries that they lack, and commits those entries. That is how a committed write survives its leader.`,
  },
  {
    name: 'epoch',
    title: 'A later epoch beats a longer log',
    before: `A leader that has written nothing yet leaves no trace in any log. So each server stores one more number, its current epoch: the epoch of the last leader whose data it has accepted. An election compares the current epoch first, before the zxid.
Below, server 2 led epoch 1. It lost contact with the others, and added 1.3 and 1.4 to its own log alone. Servers 1 and 3 began epoch 2 without it, but the power failed before their first write. Now 1 and 2 start again.`,
    figure: `${NUMBERS}&zxid.1=1.2&epoch.1=2&zxid.2=1.4&epoch.2=1&zxid.3=1.2&epoch.3=2&start.3=never&layers=votes,logs,epochs`,
    task: 'Make the log of server 2 longer: it still loses. Then give it epoch 2.',
    after: `The extra entries of a longer log can stay only if no later leader has decided against them. Here a later leader has decided: when epoch 2 began, a quorum agreed that the log ends at 1.2, and clients may have read the data in that state. If server 2 won, it would change a history that was already settled. So server 2 loses, and removes 1.3 and 1.4. These entries were never committed, so no client was told that they are saved.`,
  },
  {
    name: 'rounds',
    title: 'Rounds keep old votes out',
    before: `Messages can be late, and a vote from an earlier election must not count in this one. So each server counts the elections that it has taken part in since it started. That number is its **round**, and each vote carries it.
A server ignores a vote of an earlier round. When it gets a vote of a later round, it moves to that round and forgets the votes that it has counted. It then votes for the better of itself and that candidate. Below, 1 and 3 have just restarted, while 2 has kept running. Each time it lost contact with an elected leader, it began a new round.`,
    figure: `${NUMBERS}&zxid.1=1.4&zxid.2=1.3&zxid.3=1.3&round.2=4&layers=votes,logs,epochs,rounds`,
    task: 'Raise the round of server 2, and see whether that helps it.',
    after: `A round decides which votes are counted together, and not who wins. The whole rule of the election is this: all servers move to the latest round, and then compare the epoch, the zxid and the id, in this order.`,
  },
  {
    name: 'cut',
    aliases: ['why-not', 'split-brain'],
    title: 'Cut the network',
    before: `A failing network is worse than a crash, because both sides keep running. No connection closes; the messages just stop. A leader and its followers exchange a short message every so often, and give up on each other after a silence that is too long: a **timeout**. The figure draws it as a shrinking arc. A leader that no longer reaches a quorum has a dashed crown.
The danger is **split brain**: two leaders that both commit writes, each without the other. Here leader 5 is cut off with server 1. A client asks it to save "red", and later another client asks the other side to save "blue". The clients are not drawn, and each write has a column of its own in the logs.`,
    figure: `${CUT}&do=1.5s open 5&do=2s partition 1,5|2,3,4&do=2.2s write 5 /colour=red session kept&do=6s write 4 /colour=blue client 2&do=7s heal all`,
    task: 'Press Next, and watch "red" and "blue" in the logs. Or drag a line between the servers for a cut of your own.',
    after: `For a moment 5 still calls itself leader, but it reaches only two of five, so "red" is never committed. After its timeout it steps down. The other three elect a leader and commit "blue". When the network is repaired, 1 and 5 get a whole copy of the new leader's data (SNAP in the figure), so they lose "red" and gain "blue". No client was told that "red" is saved, so no promise is broken.`,
  },
  {
    name: 'half',
    title: 'If half were enough',
    before: `Why must a quorum be more than half? These four servers have an **injected bug**, which we have put in on purpose: two of them count as a quorum. The network is cut in the middle, and each side gets a write.`,
    figure: `${CUT}&servers=4&variants=half-is-a-quorum&do=1.5s open 4&do=2s partition 1,2|3,4&do=2.2s write 4 /colour=red session kept&do=6s write 2 /colour=blue client 2`,
    task: 'Press Next until both sides have committed a write.',
    after: `This is split brain. Both clients were told that their write is saved, and one of the writes will be lost. Two halves need not share a server; two majorities always do. Without the bug, neither side could write: ZooKeeper stops rather than disagree.`,
  },
  {
    name: 'real-bug',
    title: 'The split brain that ZooKeeper really has',
    before: `Two majorities share a server only if they are majorities of the same list. An operator can change the list of servers that vote, the **configuration**, with the command reconfig. That change is proposed and committed like a write. A server that gets the proposal notes the new list in a file, zoo.cfg.dynamic.next, as **pending**. While a list is pending, the server needs a quorum of the old list and a quorum of the new list. That keeps the old list from electing a leader on its own.
Below, the old list is 1, 2 and 3, and the new list is 3 and 4. Beside each server is the list that it believes in; a dashed list is pending. Server 1 is down. Server 4 already copies the data, but cannot vote before the change.
Server 2 notes the change, sends its ACK and crashes. The old list has no quorum now, but that ACK is on its way, so the change is still committed. Server 2 never learns of it. Then 1 and 2 are cut off from 3 and 4. Server 2 starts, is killed, and starts again together with 1.`,
    figure: 'story=restart-forgets-pending&from=0.9&layers=votes,members,plain',
    task: 'Press Next, and watch the dashed list beside server 2.',
    after: `After the first start, server 2 still knows the pending list, so it could not lead without 3 and 4. But server 2 deletes the file with the pending list after reading it, and that is the bug. A starting server takes its lists from files, and not from its log. So after the second start, 2 knows only the old list, in which 1 and 2 are a quorum. So 2 leads the old list while 3 leads the new one, and each can commit writes that the other never sees.
This bug is not fixed in ZooKeeper 3.9.5. It needs a crash during a change of the voters, two starts of one server and a cut in the network, all at the right time.`,
  },
] as const satisfies readonly Section[];

/** What stands around the sections. */
export const frame = {
  title: 'How ZooKeeper elects a leader',
  lead: 'Apache ZooKeeper stores small pieces of data that many programs depend on. It keeps a copy on each of several servers, so that some may fail. To keep the copies equal, the servers elect one **leader**, which puts all changes in one order.',
  about: '20 minutes. Each figure is a live run of zablab, a simulator of ZooKeeper.',
  language: 'English',
  task: 'Try it:',
  outcome: 'What happens',
  figure: 'Figure',
  needsScript: 'The figures need JavaScript.',
  embed: 'Embed this figure',
  copy: 'Copy',
  copied: 'Copied',
  showFigure: 'Show the figure of this section',
  inClass: 'Show it section by section, for a class',
  playground: 'The playground',
  invitation:
    'Now break it yourself. Choose a server to kill it or to write through it, and drag a line between the servers to cut the network.',
  further: 'Open zablab for more lessons, elections of your own, and other real bugs.',
};

export const PLAYGROUND =
  'story=all-at-once&seed=6&do=1s read 5 /&format=3&from=1.9&layers=votes,logs,plain,actions';
