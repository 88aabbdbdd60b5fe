/** What fails a search, on stored failures in the release as it was shipped. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../api/index.ts';
import { ownProgramSubject } from '../../cli/search/code/ownCode.ts';
import { playOwn } from '../../cli/live/programs/playOwn.ts';
import type { Main } from '../../clients/program/programRun.ts';
import { together, verdictOf } from '../../scenarios/run/account/account.ts';
import { inRun, knownBugEntry, knownBugsIn } from '../../scenarios/run/account/knownBugRuns.ts';
import { always } from '../../scenarios/run/claims/forms.ts';
import type { EnsembleView } from '../../scenarios/run/ensembleView.ts';
import { stated } from '../../scenarios/run/claims/stated.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { changed, withEnsemble } from '../../scenarios/story/parts.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { breachOf } from '../../search/arbitraries/breachOf.ts';
import { judgeAlone } from '../../search/arbitraries/judgeAlone.ts';
import { withoutKnownBug } from '../../search/arbitraries/judgeDrawn.ts';
import { anyFaults } from '../../search/guided/anyFaults.ts';
import { aimedAt } from '../../search/guided/aimedAt.ts';
import type { Outcome, Subject } from '../../search/subject.ts';
import { asking, type Question } from '../../search/subjects/asking.ts';
import { modelSubject, storySubject } from '../../search/subjects/stories.ts';
import { storedFailure } from '../../tools/generate/pins/storedFailures.ts';
import { given } from '../support/given.ts';

/** The stored failure of a bug, with all bugs of the release and these injected ones. */
const shipped = (bug: string, ...variants: string[]): Scenario =>
  withEnsemble(changed(given(storedFailure(bug)), { bugs: undefined }), { variants });

const model = modelSubject({ profile: 'all' });
const answer = async (story: Scenario, question: Partial<Question> = {}, subject: Subject = model) =>
  await asking(subject, { about: 'model', ...question }).play({ story, kept: 0 });
const bugsIn = ({ account }: Pick<Outcome, 'account'>) => knownBugsIn(account).map(({ bug }) => bug);

const LOSING = 'deleted-log-stays-open';

describe('a search without a file', () => {
  it.each([
    ['trunc-keeps-next', null],
    ['ZOOKEEPER-1549', 'different-data'],
    [LOSING, 'lost-write'],
  ])('counts a failure under %s, with the harm %s', async (bug, harm) => {
    expect(model.play({ story: shipped(bug), kept: 0 }).failure).not.toBeNull();
    const { failure, account } = await answer(shipped(bug));
    expect([failure, verdictOf(account)]).toEqual([null, 'passed']);
    expect(knownBugsIn(account)).toMatchObject([{ bug, harm, runs: 1 }]);
  });

  it('counts a failure under a bug of an old release', async () => {
    const story = withEnsemble(shipped('ZOOKEEPER-4394'), { release: '3.8.4' });
    expect(bugsIn(await answer(story))).toEqual(['ZOOKEEPER-4394']);
  });

  it('fails for a new mistake', async () => {
    const outcome = await answer(shipped('ack-before-sync', 'ack-before-sync'));
    expect([outcome.failure?.property, bugsIn(outcome)]).toEqual([
      'proposals are synced before their ACK',
      [],
    ]);
  });

  it('fails for a new mistake that comes after a known bug', async () => {
    const story = shipped('ZOOKEEPER-4882', 'epoch-is-round');
    const later = [
      { at: '20s', kill: 3 },
      { at: '40s', restart: 'all' },
    ] as const;
    const longer = { ...story, steps: [...story.steps, ...later], until: '50s' };
    const hidden = model.play({ story: longer, kept: 0 }).failure;
    const { failure, account } = await answer(longer);
    expect(hidden?.property).toMatch(/synced before/);
    expect(failure?.property).toBe('a new epoch is higher');
    expect(verdictOf(account)).toBe('failed');
  });

  it('has no verdict if the replay with all fixes has no end', async () => {
    const endless: Subject = {
      ...model,
      play: (drawn) => ({ ...model.play(drawn), ...(drawn.isReplay && { failure: null, isCutShort: true }) }),
    };
    expect(verdictOf((await answer(shipped(LOSING), {}, endless)).account)).toBe('noVerdict');
  });

  it('fails in a run that the user has chosen', async () => {
    const { failure, failed } = await answer(shipped(LOSING), { isChosen: true });
    expect([failure === null, failed?.judgement]).toEqual([false, { bug: LOSING, harm: 'lost-write' }]);
  });
});

describe('a search for a bug', () => {
  const question = { asked: ['trunc-keeps-next'], endsAtBug: true };

  it('fails and ends at that bug', async () => {
    expect(await answer(shipped('trunc-keeps-next'), question)).toMatchObject({ isLast: true, failure: {} });
  });

  it('finds it behind another open bug that breaks the same property', async () => {
    const story = shipped(LOSING, 'ZOOKEEPER-4882');
    const later = [
      { at: '30s', write: { through: 1, path: '/y', value: '1' } },
      { at: '30s', fillDisk: 2, for: '100ms' },
    ] as const;
    const longer = { ...story, steps: [...story.steps.slice(0, 3), ...later], until: '40s' };
    const outcome = await answer(longer, { asked: ['ZOOKEEPER-4882'], endsAtBug: true });
    expect(outcome).toMatchObject({ isLast: true, failed: { cause: { bug: 'ZOOKEEPER-4882' } } });
  });

  it.each([
    ['an open', question, []],
    ['an injected', { asked: ['local-sync'], endsAtBug: true }, ['local-sync']],
  ])('counts another bug than %s one', async (_, own, variants) => {
    const outcome = await answer(shipped('ZOOKEEPER-1549', ...variants), own);
    expect([outcome.failure, bugsIn(outcome)]).toEqual([null, ['ZOOKEEPER-1549']]);
  });
});

describe('a search for a harm', () => {
  it('fails at that harm, and counts a known bug that does another', async () => {
    const search = (find: 'lost-write' | 'split-brain') =>
      answer(shipped(LOSING), {}, aimedAt(model, find, anyFaults));
    expect(await search('lost-write')).toMatchObject({ harm: 'lost-write', failure: {} });
    const other = await search('split-brain');
    expect([other.failure, knownBugsIn(other.account)]).toMatchObject([null, [{ harm: 'lost-write' }]]);
  });
});

describe('a search of a story', () => {
  /** The user has written only the start of the servers. The search has added the other steps. */
  async function searched(story: Scenario, question: Partial<Question> = {}) {
    const subject = storySubject({ ...story, steps: story.steps.slice(0, 1) });
    return await asking(subject, { about: 'harms', ...question }).play({ story, kept: 1 });
  }

  it('continues the violation of a known bug to its harm', async () => {
    const story = shipped('ZOOKEEPER-4882');
    expect(harmsOf(resolveScenario(story))).toEqual([]);
    const { broken, drawn } = given((await searched(story)).counterexamples?.[0]);
    expect(harmsOf(resolveScenario(drawn.story)).map(({ name }) => name)).toContain(broken.name);
    expect((await searched(story, { accept: ['all'] })).counterexamples ?? []).toEqual([]);
  });

  it('counts a known bug that does no harm', async () => {
    const outcome = await searched(withEnsemble(shipped('ZOOKEEPER-4394'), { release: '3.8.4' }));
    expect([outcome.failure, bugsIn(outcome)]).toEqual([null, ['ZOOKEEPER-4394']]);
  });

  it('fails if the story does as it is written', async () => {
    const story = withEnsemble(shipped('ZOOKEEPER-4394'), { release: '3.8.4' });
    const { failure } = await asking(storySubject(story), { about: 'harms' }).play({ story, kept: 3 });
    expect(failure).not.toBeNull();
  });
});

describe('a claim', () => {
  const story = shipped(LOSING);
  const judged = (untilMs: number) => {
    const claim = always(({ atMs }: EnsembleView) => atMs < untilMs);
    const { properties } = stated('claim', { claim }, story);
    return withoutKnownBug(judgeAlone(story, properties), properties);
  };

  it('is judged to the end of a run in which a known bug has violated a property', () => {
    expect(judged(9_000).failure?.property).toBe('claim');
    expect([judged(60_000).failure, bugsIn(judged(60_000))]).toEqual([null, [LOSING]]);
  });

  it('breachOf leaves a known bug aside only where fast-check draws the story', async () => {
    expect(breachOf(story)).not.toBeNull();
    await fc.assert(
      fc.property(fc.constant(story), (drawn) => breachOf(drawn) === null),
      { numRuns: 1 },
    );
  });
});

describe('a search of a program', () => {
  const story = shipped(LOSING);
  const searched = (main: Main) => {
    const program = {
      shown: 'own.mjs',
      placeIn: () => null,
      load: () => Promise.resolve({ main, untilUs: null }),
    };
    const subject = ownProgramSubject((request) => playOwn(program, request), {});
    return answer({ ...story, steps: story.steps.slice(0, 3) }, { about: 'result' }, subject);
  };
  const waiting =
    (result: boolean): Main =>
    async (client) => {
      const session = await client.connect();
      await session.exists('/a');
      await client.sleep(8_000);
      return result;
    };

  it('counts a known bug, and fails for the result of the program all the same', async () => {
    const sound = await searched(waiting(true));
    expect([sound.failure, bugsIn(sound)]).toEqual([null, ['ZOOKEEPER-4882']]);
    expect((await searched(waiting(false))).failure).toMatchObject({ own: true });
  });
});

it('the record of a bug names the first run with its worst harm, in any order of the runs', () => {
  const runs = ([null, 'outage', 'lost-write', 'lost-write'] as const).map((harm, run) =>
    inRun([knownBugEntry({ bug: LOSING, harm, properties: [`p${run % 2}`] })], run),
  );
  const record = [{ bug: LOSING, harm: 'lost-write', run: 2, runs: 4, properties: ['p0', 'p1'] }];
  expect(knownBugsIn(together(...runs))).toEqual(record);
  expect(knownBugsIn(together(...runs.toReversed()))).toEqual(record);
});
