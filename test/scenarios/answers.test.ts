/** The answers of the stories are true: what they claim is in the run. */
import { describe, expect, it } from 'vitest';
import { narrateAll, resolveScenario, runScenario, storyNamed, tell } from '../../api/index.ts';
import { bugStories, stories } from '../../scenarios/story/builtIn/stories.ts';
import { moment } from '../../scenarios/text/format.ts';
import { Trace } from '../../sim/index.ts';
import { given } from '../support/given.ts';
import { oneIn } from '../support/amount.ts';

/** By story: words of the answer, and a sentence of the run that confirms them. */
const claims: Readonly<Record<string, Readonly<Record<string, RegExp>>>> = {
  standalone: {
    '/first was synced and survives': /As expected: 1 has "1" at \/first/,
    'it is lost': /As expected: 1 has no node \/second/,
    'no client was promised it': /As expected: the write to \/second was not answered/,
  },
  'fresh-five': {
    '1, 2 and 3 were the first': /As expected: 3 leads: the best vote of 1, 2 and 3, the first quorum/,
    'follows a leader that works': /5 follows 3 at once/,
  },
  'all-at-once': {
    'All five start together': /1 to 5 start/,
    '5 has the largest id': /5 leads epoch 1/,
  },
  'steady-writes': { '5 leads': /5 leads epoch 1/ },
  'late-better-id': { '4 leads': /4 leads epoch 1/, 'waits 200 ms for a better vote': /it waits 200ms/ },
  'two-of-five': {
    three: /As expected: no server leads/,
    '1 and 2 keep looking': /As expected: 1 and 2 are LOOKING/,
  },
  'healed-partition': {
    'they elect no leader': /As expected: 1 and 2 are LOOKING/,
    'they follow 5': /As expected: 1, 2, 3 and 4 follow the leader/,
  },
  'elected-not-established': {
    '3 never gets that far': /3 gives up leading: .* no other voter as having confirmed its history/,
    '2 leads instead': /2 leads epoch 2/,
  },
  'recovery-by-clock': {
    'all meet in round 6': /4 hears of round 6/,
    '3 wins': /3 leads epoch 4/,
    '3 has the larger id': /2 now votes for 3: same epoch 3, same zxid 3.8, larger id/,
  },
  'recovery-by-epoch': {
    '1 leads': /1 leads epoch 5/,
    'the epoch is compared first': /2 now votes for 1: larger epoch 4 > 3/,
    '2 must remove 3.9': /2 truncates 3.9 from its log/,
  },
  'recovery-by-zxid': {
    '1 leads': /1 leads epoch 4/,
    'its log is longer': /now votes for 1: .*larger zxid 3.9/,
  },
  'recovery-by-id': { '3 leads': /3 leads epoch 4/, 'the largest id': /larger id/ },
  'epoch-over-log': {
    '2 leads': /2 leads epoch 3/,
    '5 must remove its extra transaction': /As expected: the last sync of 5 was a TRUNC/,
  },
  'one-write': {
    'Two of the three servers': /commits 1.2: .*\(2 of 3, a quorum\) have it on disk/,
    'its own server, 1,': /Client 1 hears from server 1/,
  },
  'leader-crash-before-quorum': { 'Only one disk of three': /\/second has vanished, and rightly/ },
  'leader-crash-after-quorum': {
    '1 the next leader': /1 leads epoch 2/,
    'It survives': /As expected: every running server has "2" at \/second/,
    'The client got no answer': /As expected: the client never got an answer/,
  },
  'old-leader-truncated': {
    'cut it from its log (TRUNC)': /3 truncates 1.3 from its log/,
    'no client got an answer': /As expected: the write to \/second was not answered/,
  },
  'old-leader-snapshot': {
    'all its data instead (SNAP)': /2 sends 3 a snapshot \(SNAP\)/,
    '1.3': /1 transaction of its own is gone/,
  },
  'socket-survives': {
    '1 leads': /1 leads epoch 2/,
    'keeps all three writes': /As expected: every running server has "2" at \/more2/,
  },
  'resync-diff': { 'the three transactions that it lacks (DIFF)': /3 sends 1 a DIFF of 3 transactions/ },
  'resync-trunc': {
    'cut 1.3 from its log (TRUNC)': /1 truncates 1.3 from its log/,
    'elected 4': /4 leads epoch 2/,
  },
  observers: {
    'Two votes are enough': /2 of 3, a quorum/,
    'no server can lead': /As expected: there is no established leader/,
  },
  'resync-snap': { 'one snapshot (SNAP)': /3 sends 1 a snapshot \(SNAP\)/ },
  'resync-disk': { 'sends only those (DIFF)': /3 sends 1 a DIFF of 697 transactions/ },
  'lost-create': {
    Two: /As expected: .* has a znode \/lock with children place-0000000000 and place-0000000001/,
  },
  herd: {
    'All four wake up': /erin's watch fires: \/lock was deleted/,
    'one gets the lock': /refuses carol: create \/lock \(ephemeral\): NODEEXISTS/,
    'a release wakes one': /bob's watch fires: \/line\/1 was deleted/,
  },
  'two-holders': {
    'what bob wrote is lost': /As expected: what bob wrote is lost/,
    'and fails': /As expected: every running server has a znode \/report with data "by bob again"/,
  },
  'cut-off-master': {
    'ended her session': /alice's session has expired/,
    'her server still answers her': /As expected: the server of alice still says that she is master/,
    'Seconds too late': /Server 2 answers alice: its session has expired/,
  },
  'dead-client': {
    'then ends the session': /alice's session has expired/,
    'deletes its ephemeral znodes': /bob's watch fires: \/lock was deleted/,
  },
  'failed-write': {
    'the znode does not change': /As expected: every running server has a znode \/config with version 0/,
  },
  'observer-reads': { 'It answers reads': /alice hears from server 4: get \/config/ },
  'paused-client': {
    'ended its session': /alice's session has expired/,
    'bob has the lock now': /As expected: bob has the lock/,
  },
  'session-moves': {
    'connects to server 2': /alice is connected to server 2: its session continues/,
    'delete the lock': /As expected: every running server has a znode \/lock/,
  },
  'session-survives': { 'the lock is still there': /As expected: every running server has a znode \/lock/ },
  'stale-read': { 'answers from its own data': /bob hears from server 1: get \/config: "old"/ },
  'stale-after-sync': {
    'It can read stale data':
      /alice hears from server \d: set \/config = "new"[^]*bob hears from server \d: sync is done.*\n.*bob hears from server \d: get \/config: "old"/,
    'until it steps down': /bob hears from server \d: get[^]*3 steps down/,
  },
  'watch-misses': { 'the data has changed': /bob's watch fires: \/config has new data/ },
  'watch-once': {
    'bob gets one': /bob's watch fires/,
    'carol gets both': /carol's watch fires[^]*carol's watch fires/,
  },
  containers: { 'never had a child stays': /with children never-used and zookeeper/ },
  'majority-lost': { '/alone is never answered': /As expected: the write to \/alone was not answered/ },
  'split-brain': {
    'elects 4': /4 leads epoch 2/,
    'never answered': /As expected: the write to \/old was not answered/,
    disappears: /As expected: every running server has no node \/old/,
  },
  'why-a-quorum': {
    'three of five servers saved it': /commits 3\.2: 2, 3 and 4 \(3 of 5, a quorum\) have it on disk/,
    'red is removed': /5 replaces its database/,
  },
  'four-servers': { 'Only one': /10\.000 s: As expected: no server leads/ },
  weights: { '3 leads': /3 leads epoch 1/, 'are not a quorum': /8\.000 s: As expected: no server leads/ },
  'half-is-a-quorum': { '2 and 4': /2 is LEADING[^]*4 is LEADING|4 is LEADING[^]*2 is LEADING/ },
  'paused-leader': { 'and follows 2': /3 follows 2/ },
  'one-way-link': { '3 keeps leading with 2': /As expected: 1 is LOOKING and 2 is FOLLOWING/ },
  'partial-partition': {
    'the others pass it on': /1 now votes for 5: .*heard from 2/,
    'no leader is elected': /As expected: there is no established leader/,
  },
  'flapping-link': { 'it leaves at the first failure of 3 s': /12\.900 s: As expected: 1 is LOOKING/ },
  'five-elections': {
    'Every write that was answered survives': /As expected: every running server has "1" at \/1/,
  },
  'lost-disk': { 'as a snapshot (SNAP)': /3 sends 1 a snapshot \(SNAP\)/ },
  'last-server': { 'it needs a majority': /3 steps down .*1 of 3 including itself; 2 needed/ },
  groups: { '2 + 2 of nine': /commits 1.2: 1, 2, 4 and 5 \(2 of 3 groups, a quorum/ },
  'slow-snapshot': { 'the leader gives up': /2 gives up leading: within 2s \(initLimit\)/ },
  'zxid-rollover': { 'steps down on purpose': /3 steps down .*used up the zxids/ },
  'read-only-mode': { NOTREADONLY: /refuses alice: .*NOTREADONLY/, 'bob is refused': /bob gets no answer/ },
  'client-ahead': { 'has seen a higher zxid': /turns alice away: the client has seen 0.2/ },
  'cut-off-client': {
    'only when it reaches a server': /no longer cuts off alice[^]*answers alice: its session has expired/,
  },
  'grow-from-one': { 'must take over its history': /1 replaces its database with 3's/ },
  'full-disk': { 'exits if it is elected again': /3 steps down[^]*3 is LEADING[^]*3 exits/ },
  'rolling-restart': {
    'one election': /2 leads epoch 2/,
    'every write is answered': /As expected: every write was answered/,
  },
  'three-to-five': {
    'a quorum of the old voters and of the new ones':
      /3 proposes configuration .*a quorum of the old voters and of the new ones/,
  },
  'grow-at-once': {
    'a majority of each list': /3 proposes configuration .*a quorum of the old voters and of the new ones/,
  },
  'replace-dead-server': { 'adds 4 and removes 1': /3 activates configuration .*voters 2, 3 and 4/ },
  'scale-down-and-up': {
    'it exits at each start': /4 .*its configuration does not list it/,
    'the next failure stops it': /3 steps down/,
  },
  'rolling-upgrade': {
    'one election': /2 leads epoch 2/,
    'Every write is answered': /As expected: every write was answered/,
  },
  'ephemeral-after-expiry': {
    NODEEXISTS: /alice expires its own session[^]*NODEEXISTS[^]*alice's session has expired/,
  },
  'higher-epoch': { 'promised a higher epoch': /1 refuses 3 as leader of epoch 2: .*promised epoch 3/ },
  'same-myid': { 'cannot bind the address exits': /2 exits with code 14/ },
  'dropped-connections': { 'nothing arrived for syncLimit': /has read nothing from 3 for 10s/ },
  'too-large': { 'closes the connection': /Server 1 closes a connection: .*jute.maxbuffer/ },
  'ack-overtakes-newleader': { '1 is never counted': /1 is not counted/, '2 leads with it': /2 leads epoch/ },
  'ack-outlives-log': {
    '1 had removed the write': /1 truncates 1.3 from its log/,
    'the write is lost': /As expected: every running server has no node \/x/,
  },
};

describe('the answer of a story', () => {
  it.each(oneIn(4, Object.entries(claims)))('%s: is what happens', (name, own) => {
    const story = given(storyNamed(name));
    const { answer } = story;
    if (answer === undefined) throw new Error('it has none');
    const scenario = resolveScenario(story);
    const trace = new Trace();
    runScenario(scenario, { trace });
    const narration = [...narrateAll(scenario, trace.rows())]
      .filter(({ weight }) => weight === 'key')
      .map((line) => `${moment(line.atUs)}: ${tell(line, 'en')}`)
      .join('\n');
    const confirmations = Object.entries(own);
    expect(confirmations).not.toEqual([]);
    for (const [claim, confirmation] of confirmations) {
      expect(answer.en).toContain(claim);
      expect(confirmation.test(narration), String(confirmation)).toBe(true);
    }
  });

  it('names the same servers and words in both languages', () => {
    const names = (text: string): readonly string[] =>
      [...new Set(text.match(/\d+\.\d+|\/\w+|[A-Z]{4,}|\b(?:alice|bob|carol)\b/g))].toSorted();
    for (const { name, answer } of [...stories, ...bugStories]) {
      if (answer === undefined) throw new Error(name);
      expect(names(answer['zh-CN']), name).toEqual(names(answer.en));
      expect(answer['zh-CN'], name).not.toMatch(/[\u4e00-\u9fff][,:;?()]/);
    }
  });
});
