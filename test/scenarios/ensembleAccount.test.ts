import { describe, expect, it } from 'vitest';
import { explainFailure, readStory, resolveScenario, runScenario } from '../../api/index.ts';
import { remarkText } from '../../api/message.ts';
import { badIn, verdictOf } from '../../scenarios/run/account/account.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { storySubject } from '../../search/subjects/stories.ts';
import { given } from '../support/given.ts';
import { said, SESSION, storyOf } from './accounts.ts';
import { storedCase } from '../search/storedCases.ts';

describe('the ensemble', () => {
  const plain = (rest: string) =>
    resolveScenario(readStory(`{ zablab: 3, ensemble: { servers: 3 }, ${rest} }`).scenario);

  it('must have been started, whatever is expected', () => {
    expect(said(plain('steps: [], expect: [{ leader: none }]'))).toBe('noVerdict: no server was started');
  });

  it.each([
    ['{ at: 0s, start: all }, { at: 1s, kill: all }', '5s', 'no server runs at the end'],
    ['{ at: 0s, start: 1 }', '5s', 'servers that run \\(1\\) are not a quorum; .*leader: none'],
    ['{ at: 0s, start: all }', '10ms', 'before its first leader'],
  ])('with %s until %s shows nothing, unless that is expected', (steps, until, why) => {
    const story = `steps: [${steps}], until: ${until}`;
    expect(said(plain(story))).toMatch(new RegExp(`^noVerdict: .*${why}`));
    expect(said(plain(`${story}, expect: [{ established: none }]`))).toBe('passed');
  });

  it('has served if it is a standalone server that takes time to start', () => {
    const story = resolveScenario(
      readStory(
        `{ zablab: 3, ensemble: { servers: 1, standalone: true, startup: 300ms }, steps: [{ at: 0s, start: all }, ${SESSION}] }`,
      ).scenario,
    );
    expect(said(story)).toBe('passed');
    expect(runScenario(story).outages).toMatchObject([{ fromUs: 0, untilUs: 300_000 }]);
  });

  const cfgOf = (host: (id: number) => string) =>
    JSON.stringify(
      [
        'tickTime=200',
        'initLimit=10',
        'syncLimit=5',
        'dataDir=/d',
        ...[1, 2, 3].map((id) => `server.${id}=${host(id)}:2888:3888`),
      ].join('\n'),
    );
  const lost = cfgOf(() => 'localhost');
  const restarted = (more: string, rest = '') =>
    resolveScenario(
      readStory(`{ zablab: 3, ensemble: { zooCfg: ${cfgOf((id) => `zk${id}`)} }, until: 9s, ${rest}
        steps: [{ at: 0s, start: all }, ${more} { at: 5s, restart: all, zooCfg: ${lost} }] }`).scenario,
    );

  it.each([
    '',
    '{ at: 1s, slow: 1, latency: 1s, for: 1s },',
    '{ at: 1s, slowDisk: 1, latency: 1s, for: 1s },',
    '{ at: 1s, kill: 1, for: 1s },',
  ])('fails if it stays without a leader after %j', (before) => {
    expect(said(restarted(before))).toMatch(/^failed: the ensemble stays without a leader.*wrong address/);
  });

  /** With this bug, servers never agree. */
  const stubborn = (ensemble: string, steps: string, rest = '') =>
    resolveScenario(
      readStory(`{ zablab: 3, ensemble: { ${ensemble}, tickTime: 500, variants: [never-change-vote] }, until: 9s,
        ${rest} steps: [{ at: 0s, start: all }, ${steps}] }`).scenario,
    );

  it.each([
    ['servers: 3', '{ at: 1s, delay: [1, 2], latency: 2ms }'],
    ['servers: 3', '{ at: 1s, slowDisk: 3, latency: 5ms }'],
    ['servers: 4, observers: [4]', '{ at: 1s, kill: 4 }'],
    ['servers: 5', '{ at: 1s, pause: 4 }'],
    ['servers: 5', '{ at: 1s, partition: [[1, 2, 3], [4, 5]] }'],
  ])('of %s fails without a leader beside the harmless %s', (ensemble, fault) => {
    expect(said(stubborn(ensemble, fault))).toMatch(/^failed: .*no fault keeps a quorum from electing one/);
  });

  it.each([
    ['{ at: 10ms, expect: { leader: none } }', 'breaks: [timeouts are kept],', 'failed'],
    ['{ at: 8s, expect: { leader: none } }', 'breaks: [timeouts are kept],', 'passed'],
    ['{ at: 0s, kill: 3 }', 'expect: [{ state: { 3: down } }],', 'failed'],
    [
      '{ at: 1s, write: { path: /x, value: a } }',
      'expect: [{ unanswered: all }], breaks: [timeouts are kept],',
      'failed',
    ],
  ])('without a leader, and with %s %s has %s', (steps, rest, verdict) => {
    expect(runScenario(stubborn('servers: 3', steps, rest)).verdict).toBe(verdict);
  });

  const upgraded = (more: string) =>
    readStory(`{ zablab: 3, ensemble: { servers: 3, release: 3.4.14 }, until: 20s, steps: [{ at: 0s, start: all },
      ${SESSION}, { at: 2s, restart: 1, release: 3.5.9 }, ${more}] }`).scenario;
  const refusing = upgraded('{ at: 4s, restart: 2, release: 3.5.9 }');

  it('names why its servers do not start, also in the explanation', () => {
    const story = resolveScenario(refusing);
    expect(said(story)).toMatch(/^failed: .*; 1 does not start: it has a log but no snapshot; 2 does not/);
    const { lines, sentence } = explainFailure(story, given(judgeStory(story).failure));
    expect(lines.filter(({ id }) => id === 'line.startRefused')).toHaveLength(2);
    expect(sentence).toMatchObject({ 'zh-CN': expect.stringContaining('有日志却没有快照') as string });
  });

  it('has not failed if it needs a server that a fault has stopped', () => {
    expect(runScenario(resolveScenario(upgraded('{ at: 4s, kill: 2 }'))).verdict).toBe('passed');
  });

  it('fails in a search, although what is added hides the failure', async () => {
    const subject = storySubject(refusing);
    const { failure, account } = await subject.play(subject.draw('1/0'));
    expect([failure, verdictOf(account)]).toEqual([null, 'failed']);
    expect(remarkText(given(badIn(account)[0]), 'en')).toMatch(
      /^in the story as it is written: the ensemble stays/,
    );
  });

  it('may stay without a leader if that is expected after the last one was lost', () => {
    expect(said(restarted('', 'expect: [{ leader: none }],'))).toBe('passed');
    expect(said(restarted('{ at: 1ms, expect: { leader: none } },'))).toMatch(/^failed/);
  });

  it.each([
    '{ at: 1s, kill: [1, 2] }',
    '{ at: 1s, pause: [2, 3] }',
    '{ at: 1s, partition: [[1], [2], [3]] }',
    '{ at: 1s, blockPort: all, port: election }, { at: 2s, restart: 3 }',
    '{ at: 1s, slow: all, latency: 1m }',
    '{ at: 29.99s, restart: all }',
  ])('may be without a leader after %s', (steps) => {
    const story = storyOf(steps, 'until: 30s');
    expect(runScenario(story).servers.filter(({ mode, paused }) => mode === 'follower' && !paused)).toEqual(
      [],
    );
    expect(said(story)).toBe('passed');
  });
});

describe('a run', () => {
  it('has no leader because most disks are empty and not trusted, which is a fault', () => {
    const { played, verdict } = storedCase('most disks are empty');
    expect([played.failure, verdict]).toMatchObject([null, { because: { id: 'fuzz.untrusted' } }]);
  });

  it('that has used up its events has not passed', () => {
    const story = storyOf('{ at: 1s, kill: 1 }');
    expect(verdictOf(judgeStory(story, { eventsMax: 200 }).account)).toBe('noVerdict');
    expect(verdictOf(judgeStory(story).account)).toBe('passed');
  });
});
