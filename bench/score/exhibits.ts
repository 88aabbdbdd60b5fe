/** The bugs of the score, and the two searches that are compared. */
import { setImmediate } from 'node:timers/promises';
import { bugRecords, DEFAULT_RELEASE } from '../../model/index.ts';
import { ProgramRun } from '../../scenarios/client/program/programRun.ts';
import type { FuzzOptions } from '../../scenarios/index.ts';
import { clientsSubject, type PlayMain, profileSubject } from '../../scenarios/search/programs/builtIn.ts';
import { numberIn, type Subject } from '../../scenarios/search/subject.ts';

export const exhibits = bugRecords
  .filter(
    ({ variants, isScored, renamedTo, never }) =>
      (renamedTo ?? never) === undefined && (variants.length > 0 || isScored),
  )
  .map((bug) => ({
    ...bug,
    release: bug.release ?? DEFAULT_RELEASE,
    others: bug.needs === undefined ? [] : [bug.needs],
  }));

export type Exhibit = (typeof exhibits)[number];

const playMain: PlayMain = async (main, story, options) => {
  const { end, ...played } = await new ProgramRun(story, options).play(main, {
    idle: () => setImmediate(),
    outside: null,
  });
  return { ...played, end: end.type === 'outside' ? { type: 'endless' } : end };
};

type Options = Pick<FuzzOptions, 'release' | 'variants' | 'isAlsoInNewest'>;

/** Of ten runs: two of `writes`, four with phases, one of `sessions`, one with phases, one of `disk` and one of `clients`. */
function rotation(options: Options): Subject {
  const of = (more: FuzzOptions): Subject =>
    profileSubject({ ...options, ...more, stopsEarly: true }, playMain);
  const [swarm, phases] = [of({ profile: 'writes' }), of({ profile: 'writes', search: 'phases' })];
  const clients = clientsSubject(options, playMain);
  const sessions = [of({ profile: 'sessions' }), of({ profile: 'sessions', search: 'phases' })];
  const turns = [swarm, swarm, phases, phases, phases, phases, ...sessions, of({ profile: 'disk' }), clients];
  const at = (seed = ''): Subject => turns[numberIn(seed) % turns.length] ?? swarm;
  return {
    draw: (seed) => at(seed).draw(seed),
    play: (drawn) => at(drawn.story.seed).play(drawn),
    shrink: (drawn, ...rest) => at(drawn.story.seed).shrink(drawn, ...rest),
    exhibit: (drawn, property) => at(drawn.story.seed).exhibit(drawn, property),
  };
}

export const searches = {
  /** As `zablab fuzz` without options, or with only `--bug`. */
  default: (options: Options): Subject =>
    profileSubject({ ...options, profile: 'all', stopsEarly: true }, playMain),
  rotation,
};

export type SearchName = keyof typeof searches;
