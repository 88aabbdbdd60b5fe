/** The bugs of the score, and the search that is scored. */
import { setImmediate } from 'node:timers/promises';
import { bugRecords, DEFAULT_RELEASE } from '../../model/index.ts';
import { ProgramRun } from '../../clients/program/programRun.ts';
import { type ProfileOptions, profileSubject } from '../../search/defaultSubject.ts';
import { optionsOfBug } from '../../search/fuzz/swarm.ts';
import { type PlayMain } from '../../search/programs/builtIn.ts';
import type { Subject } from '../../search/subject.ts';
import { asking, namesOfBug, type Question } from '../../search/subjects/asking.ts';

export const exhibits = bugRecords
  .filter(({ variants, isScored, never }) => never === undefined && (variants.length > 0 || isScored))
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

/** As `zablab fuzz` without options, or with only `--bug`, `--bugs` and `--find`. */
export const defaultSearch = (options: Omit<ProfileOptions, 'profile'> & Omit<Question, 'about'>): Subject =>
  asking(profileSubject({ ...options, profile: 'all' }, playMain), { ...options, about: 'model' });

/** As `zablab fuzz --bug`. */
export const searchForBug = (bug: Exhibit, options: Pick<ProfileOptions, 'find'> = {}): Subject =>
  defaultSearch({ ...optionsOfBug(bug), asked: namesOfBug(bug), endsAtBug: true, ...options });
