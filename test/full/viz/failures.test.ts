/** All that the page displays of a failure agrees with `zablab explain`: captions, warnings, headlines, causes and the text for screen readers. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { capsuleOf, playStory, resolveScenario, writeCapsule } from '../../../api/index.ts';
import { bugStories, stories } from '../../../scenarios/story/builtIn/stories.ts';
import { storyToLink } from '../../../scenarios/story/link/storyLink.ts';
import { moment } from '../../../scenarios/text/format.ts';
import { capsuleToLink } from '../../../search/capsule/link.ts';
import { replayOfStory } from '../../../tools/generate/gallery/replays.ts';
import { storedFailure } from '../../../tools/generate/pins/storedFailures.ts';
import { fails } from '../../../viz/bugs/compare/difference.ts';
import { exhibits } from '../../../viz/bugs/museum/exhibits.ts';
import { captionOf } from '../../../viz/picture/caption/captionOf.ts';
import { fitted } from '../../../viz/picture/caption/fitted.ts';
import { verdictOf } from '../../../viz/picture/verdict.ts';
import { motionsIn } from '../../../viz/state/motionsShown.ts';
import { verdictAnnouncement } from '../../../viz/tables/why/announcements.ts';
import { proposalAt, standingAt } from '../../../viz/trace/entries.ts';
import { motionAt } from '../../../viz/trace/motions.ts';
import type { Source } from '../../../viz/trace/protocol.ts';
import { rowAt } from '../../../viz/trace/rows.ts';
import { breachAnnouncement, breachTexts } from '../../../viz/words/breachTexts.ts';
import { causesOfTrouble, explainBreach } from '../../../viz/worker/explanation.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { oneIn } from '../../support/amount.ts';
import { given } from '../../support/given.ts';
import { falseCaptions } from '../../viz/falseCaptions.ts';
import { layersOf, replayOfLongRun, speeches, stepsOf } from '../../viz/motionFaults.ts';
import { readStory } from '../../../scenarios/run/written/readStory.ts';
import { expectCausesOf, type Printed, spaced } from './printedCauses.ts';

const folder = folderWith({});
afterAll(() => folder.remove());

const { en } = speeches;
const { spelledOut } = en.words.rooms.captions;

/** @returns Null if no property is violated. */
function displayed(source: Source) {
  const executed = runStory({ source, seed: null, settings: {}, interventions: [] });
  const { summary } = executed;
  if (summary.breach === null) return null;
  const [explained, replay] = [explainBreach(executed, summary.breach), replayOfLongRun(executed)];
  const layers = layersOf(replay);
  const motions = motionsIn(replay, layers, explained, []);
  const steps = motions.flatMap((motion) => {
    const { action, outcome, warnings } = captionOf(motion, summary, en, layers);
    if (warnings === undefined) return [];
    const i = motion.to;
    const [state, row] = [replay.store.stateAfter(i), rowAt(replay.store, i)];
    return {
      motion,
      outcome,
      atMs: rowAt(replay.store, motion.parts[0].row).t / 1_000,
      nextMs: (replay.columns.times[i + 1] ?? summary.endedAtUs) / 1_000,
      action: spaced(action.join()),
      warning: spaced(warnings.join('\n')),
      chinese: given(captionOf(motion, summary, speeches['zh-CN'], layers).warnings),
      verdict: verdictOf({ replay, i, state }, en.words),
      heard: verdictAnnouncement({ replay, i, row, state }, en),
    };
  });
  return {
    steps,
    causes: explained.causes.en,
    reason: explained.reason?.en,
    opening: steps.find(
      ({ motion }) => motion === motionAt(motions, explained.harm?.row ?? given(summary.breach).row),
    ),
    title: spaced(en.tell(explained.damage.headline)),
    alert: spaced(breachAnnouncement(given(breachTexts(summary, explained, en)), en, explained)),
    untrue: falseCaptions(replay, stepsOf(replay, motions, layers), layers),
  };
}

async function compare(page: NonNullable<ReturnType<typeof displayed>>, word: string): Promise<void> {
  const { atMs, report } = JSON.parse((await zablab(['explain', word, '--json'])).out) as Printed;
  const causes = report.causes.map((cause) => ({ ...cause, text: spaced(cause.text) }));
  expectCausesOf(report, page.causes);
  expect(page.untrue).toEqual([]);
  expect(page.opening?.warning).toContain(page.title);
  const stepWith = (text: string, ms: number) => {
    const found = page.steps.filter(({ warning }) => warning.includes(spaced(text)));
    expect(
      found.map((step) => step.atMs <= ms && ms <= step.nextMs),
      text,
    ).toEqual([true]);
    return given(found[0]);
  };
  const violation = stepWith(`is violated at ${moment(Math.round(atMs * 1_000))}`, atMs);
  expect(
    violation.warning
      .split('\n')
      .some((text) => spaced(report.damage).startsWith(text.replace('Outage: ', ''))),
  ).toBe(true);
  // No event stands beside the violation that the terminal does not list at its time, if only as "the same for 3".
  expect(
    causes
      .filter((one) => one.atMs === atMs)
      .map(({ text }) => spelledOut(text))
      .join(),
  ).toContain(violation.action.replace(/^\d+/, ''));
  for (const harm of report.harms) {
    // Different data is shown when it appears, and counts as a harm when it has lasted.
    const cause = page.causes.find(({ kind, text }) => kind === 'harm' && harm.text.endsWith(text.slice(1)));
    const { verdict } = stepWith(
      harm.text,
      harm.name === 'different-data' ? given(cause).atUs / 1_000 : harm.atMs,
    );
    expect(page.alert).toContain(spaced(harm.text));
    expect(harm.name === 'outage' && verdict.canCommit).toBe(false);
    expect(verdict.headline).toContain(harm.text.includes('both lead') ? 'Split brain' : '');
  }
  for (const { role, text, atMs: ms } of causes) {
    if (role !== 'bug') continue;
    const { action, warning } = stepWith('Here the bug acts', ms);
    expect(action).toBe(/takes no action|next step/.test(text) ? '' : spelledOut(text));
    expect(warning).toMatch(/With the fix|If the bug were fixed|acts.*\.$/);
  }
  for (const fix of page.steps.flatMap(
    ({ warning }) => /(?:With the fix[^,]|If the bug were fixed).*/.exec(warning) ?? [],
  ))
    expect(causes.map(({ text }) => spelledOut(text)).join()).toContain(fix);
  for (const { action, warning, chinese, heard, verdict } of page.steps) {
    expect(`${action} ${warning} ${chinese.join()}`).not.toMatch(/\d [←→] \d|undefined|NaN|This violates/);
    expect(chinese.filter((text) => !/\p{sc=Han}/u.test(text))).toEqual([]);
    expect(action.includes(`belongs to ${verdict.leader}:`) && heard.includes('must promise')).toBe(false);
    expect(heard).toContain(verdict.headline);
  }
}

it('a server that returns with an older configuration is said to, also where no property objects', () => {
  const replay = replayOfStory('config-write-fails');
  const summary = { ...replay.summary, breach: null, keys: [] };
  const steps = stepsOf(replay, motionsIn({ ...replay, summary }, layersOf(replay), null, []));
  expect(steps.map(({ text }) => text).join('\n')).toMatch(/#1 starts with configuration 1\.0/);
});

it('a failure without a bug says what causes it', () => {
  expect(displayed({ kind: 'story', name: 'wiped-server-votes' })?.reason).toMatch(/loseDisk.*not a bug/);
});

const fileOf = (name: string, text: string): { readonly path: string; readonly source: Source } => {
  const path = join(folder.path, name);
  writeFileSync(path, text);
  return { path, source: { kind: 'file', link: storyToLink(readStory(text).scenario) } };
};

it('the bug is marked where it does the harm, not where its fix would only change the timing', async () => {
  const { path, source } = fileOf(
    'early-ack.yaml',
    `zablab: 3
ensemble: { servers: 3, variants: [ack-before-sync] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 10s, write: { path: /x, value: 1, through: 3, count: 2 } }
  - { after: appended by 3 with zxid 1.2, reset: [2, 3] }
  - { after: committed with zxid 1.2, slowDisk: 3, latency: 100ms }
  - { after: 2nd stateChanged by 2 with to FOLLOWING, powerOff: 3, for: 5s }
until: 20s
`,
  );
  const { steps, opening } = given(displayed(source));
  const bug = given(steps.find(({ warning }) => warning.includes('Here the bug acts')));
  expect(bug.action).toContain('3 counts its own ACK of 1.3');
  expect(bug.warning).toContain('With the fix, the server does not do this here');
  // Server 1 still waits for the process that has lost power.
  expect(opening?.verdict.because).toContain('Followed by 2.');
  expect((await zablab(['run', path, '--long'])).out).not.toMatch(/have\s+it\s+on\s+disk/);
});

it('an expectation that is not met has the causes that the terminal lists', async () => {
  const { path, source } = fileOf(
    'pause.yaml',
    `zablab: 3
ensemble: { servers: 3 }
steps: [{ at: 0s, start: all }, { at: 4s, kill: 1 }, { at: 6s, pause: 3, for: 20s }]
expect: [{ outage: { atMost: 5s } }]
until: 40s
`,
  );
  const { causes } = JSON.parse((await zablab(['explain', path, '--json'])).out) as { causes: string[] };
  const shown = given(causesOfTrouble(runStory({ source, seed: null, settings: {}, interventions: [] }))).en;
  expect(shown.map(({ text, atUs }) => spaced(`${text} (${moment(atUs)})`))).toEqual(
    expect.arrayContaining(causes.map(spaced)),
  );
  expect(causes.join()).toContain('3 is paused');
});

it('an ensemble that stays without a leader is a failure, as in the terminal', async () => {
  const { path, source } = fileOf(
    'leaderless.yaml',
    `zablab: 3
ensemble: { servers: 3, variants: [vote-by-id] }
steps:
  - { at: 0s, start: all }
  - { at: 5s, kill: 3 }
  - { at: 8s, write: { path: /x, value: b, through: 1 } }
  - { at: 10s, kill: 2 }
  - { at: 11s, start: 3 }
until: 45s
`,
  );
  const page = given(displayed(source));
  expect(page.title).toContain('Outage');
  expect(page.causes.map(({ text }) => text)).toContain('The servers repeat the same steps, 3 times');
  await compare(page, path);
});

it('a time limit that runs out is not blamed on the last event, and a server without a vote is not counted', () => {
  const { source } = fileOf(
    'silent.yaml',
    `zablab: 3
ensemble: { servers: 1, release: 3.4.9 }
steps:
  - { at: 0s, start: 1 }
  - { at: 500ms, failDisk: 1, failures: 1 }
  - { at: 1s, write: { through: 1, path: /x, value: '1' } }
until: 372s
`,
  );
  const { outcome, verdict } = given(displayed(source)?.opening);
  expect(outcome.join()).toMatch(/nothing happens until 37[01]/);
  expect(verdict.because).toBe('');
});

it('a transaction from before the run does not get the name of a later one with its zxid', () => {
  const { source } = fileOf(
    'foreign.yaml',
    `zablab: 3
ensemble: { servers: [1, 2, { id: 3, zxid: '1.2' }] }
steps:
  - { at: 0s, start: all }
  - { at: 0s, partition: [[1, 2], [3]] }
  - { at: 2s, write: { through: 2, path: /x, value: '1' } }
`,
  );
  const { summary, columns } = runStory({ source, seed: null, settings: {}, interventions: [] });
  const at = { proposals: summary.proposals, i: columns.length - 1 };
  expect([1, 3].map((id) => proposalAt(at, 2 ** 32 + 2, id)?.label)).toEqual(['x=1', undefined]);
});

it.each([
  [
    'Here the bug acts. If the bug were fixed at this moment, this would happen instead: "2 steps down',
    '{ servers: 2, variants: [no-step-down] }\nuntil: 372s',
    '{ at: 1s, restart: 1 }',
  ],
  [
    `If the bug were fixed at 20.011 s, this would happen instead: "3 counts 2's ACK`,
    '{ servers: 3, variants: [own-ack-at-proposal] }',
    `{ at: 10s, slowDisk: [1, 3], latency: 100ms }, { at: 20s, create: { path: /a, by: 1, data: '0' } },
      { at: 20.201s, kill: [1, 3] }, { at: 30s, settle: [1, 3] }`,
  ],
])('the step of the bug says "%s"', async (text, ensemble, steps) => {
  const { path, source } = fileOf(
    'said.yaml',
    `zablab: 3\nensemble: ${ensemble}\nsteps: [{ at: 0s, start: all }, ${steps}]`,
  );
  const page = given(displayed(source));
  expect(page.steps.map(({ warning }) => warning).join()).toContain(text);
  await compare(page, path);
});

it('a write that a snapshot has lost is missing in the log of that server', () => {
  const { source } = fileOf(
    'gap.yaml',
    `zablab: 3
ensemble: { servers: 3, release: 3.5.9 }
steps:
  - { at: 0s, start: [1, 3] }
  - { at: 2s, write: { through: 3, path: /x, value: '1' } }
  - { at: 3s, start: 2 }
  - { at: 4s, write: { through: 3, path: /y, value: '1' } }
  - { at: 5s, powerOff: 2 }
  - { at: 6s, settle: [1, 2] }
until: 20s`,
  );
  const { store, summary, lastRow } = replayOfLongRun(
    runStory({ source, seed: null, settings: {}, interventions: [] }),
  );
  const at = { state: store.stateAfter(lastRow), proposals: summary.proposals };
  expect(at.state.servers.map((one) => standingAt(one, at, 2 ** 32 + 2))).toEqual([
    'committed',
    null,
    'committed',
  ]);
});

it('an old leader that commits is not said to lack its own write', () => {
  const { source } = fileOf(
    'late.yaml',
    `zablab: 3
ensemble: { servers: 4, observers: [4], spare: [5], tickTime: 200,
  maxNotificationInterval: 400, variants: [observers-count] }
network: { latency: 1ms }
disk: { sync: 1ms }
seed: "2"
steps:
  - { at: 0s, start: [1, 2, 3, 4, 5] }
  - { at: 2s, partition: [[1, 3, 5], [2, 4]] }
  - { at: 4s, reconfig: { add: [4], remove: [2], through: 3, by: 3 } }
  - { at: 6s, partition: [[1, 2, 4, 5], [3]] }
  - { at: 9s, partition: [[3, 4, 5], [1, 2]] }
breaks: [leader completeness]
until: 20s`,
  );
  expect(
    given(displayed(source))
      .steps.map(({ warning }) => warning)
      .join(),
  ).toMatch(/Server 1 commits 2.1 .*, which the leader of epoch 3 lacks/);
});

it('a failed assertion is not told as if it held', async () => {
  const create = '{ at: 1s, create: { path: /x, by: 2, through: 3, timeout: 6s, ephemeral: true } }';
  const { path } = fileOf(
    'assertion.yaml',
    `zablab: 3
ensemble: { servers: [{ id: 1, zxid: '1.5' }, { id: 3, zxid: '1.4' }], variants: [learners-expire],
  localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
network: { latency: 10ms }
disk: { sync: 1ms }
steps: [{ at: 0s, start: all }, ${create}, ${create}]
until: 4s`,
  );
  expect((await zablab(['explain', path])).out).toContain('✗ An assertion fails: answers come in the order');
});

it('a caption is not clipped inside brackets', () => {
  expect(fitted('3 steps down (old voters: 2 of 4; new voters: 1 of 1)', 9)).toBe('3 steps down');
});

const names = [...stories, ...bugStories].map(({ name }) => name);

it.each([...new Set(['zookeeper-4882', 'zookeeper-1366', ...oneIn(16, names)])])(
  'the story %s',
  async (name) => {
    const page = displayed({ kind: 'story', name });
    if (page !== null) return compare(page, name);
    expect((await zablab(['run', name])).out).not.toContain('This violates');
  },
);

it.each(
  oneIn(3, [
    'half-is-a-quorum',
    'ack-before-sync',
    'no-trunc',
    'vote-ignores-zxid',
    'deliver-at-proposal',
    'epoch-is-round',
  ]),
)('the capsule of a failure with the bug %s', async (bug) => {
  const story = given(storedFailure(bug));
  const capsule = given(capsuleOf(story, given(playStory(resolveScenario(story)).failure)));
  const file = join(folder.path, `${bug}.zsim`);
  writeFileSync(file, writeCapsule(capsule));
  await compare(given(displayed({ kind: 'capsule', link: capsuleToLink(capsule) })), file);
});

// With the fix, the members of `move-splits` are not replaced, and its last step stops them.
it.each(exhibits.map((exhibit) => [exhibit.story, exhibit] as const))(
  'the story %s fails, and does not with its fix',
  (name, { fix }) => {
    const failsWith = (settings: Readonly<Record<string, string>>) =>
      fails(runStory({ source: { kind: 'story', name }, seed: null, settings, interventions: [] }).summary);
    expect([failsWith({}), failsWith(fix.settings)]).toEqual([true, name === 'move-splits']);
  },
);
