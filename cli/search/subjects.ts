/** Makes the subject of a campaign from its options. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { resolveScenario } from '../../api/runs.ts';
import { breachesOf } from '../../scenarios/run/failure.ts';
import { needsBug } from '../../scenarios/run/knownBug.ts';
import { withOverlaps } from '../../search/overlap/withOverlaps.ts';
import { profileSubject } from '../../search/defaultSubject.ts';
import { clientsSubject } from '../../search/programs/builtIn.ts';
import type { Subject } from '../../search/subject.ts';
import { storySubject } from '../../search/subjects/stories.ts';
import { playProgram } from '../live/programs/playProgram.ts';
import { InputError } from '../terminal/errors.ts';
import type { SubjectOptions } from './subjectOptions.ts';
import { overCases } from '../../search/subjects/cases.ts';
import { accepting } from '../../search/subjects/accepting.ts';
import { tellingLimits } from './faultOptions.ts';

let last: { readonly key: string; readonly subject: Promise<Subject> } | null = null;

/** A thread gets many tasks about one subject. @throws InputError about a file of the user. */
export function subjectOf(options: SubjectOptions): Promise<Subject> {
  const key = JSON.stringify(options);
  if (last?.key === key) return last.subject;
  const subject =
    'code' in options
      ? plainSubject(options)
      : newSubject(options).then((one) =>
          // Each single fault is tried with the accepted bugs fixed.
          tellingLimits(one.listed ? one : accepting(one, options.accept), options),
        );
  last = { key, subject };
  // The file may be there next time.
  subject.catch(() => {
    if (last?.subject === subject) last = null;
  });
  return subject;
}

const isForSplitBrain = (options: SubjectOptions): boolean =>
  ('profile' in options && options.profile === 'split-brain') ||
  ('find' in options && options.find === 'split-brain');

async function newSubject(options: SubjectOptions): Promise<Subject> {
  const subject = await plainSubject(options);
  if ('endsAtBug' in options) return endingAt(options.endsAtBug, subject);
  if (!isForSplitBrain(options) || subject.listed || 'skipsOverlaps' in options) return subject;
  return withOverlaps(subject, {
    isHarmSought: 'find' in options && options.find === 'split-brain',
    ...('story' in options && { expected: breachesOf(resolveScenario(options.story).run) }),
  });
}

/** The search ends at the first failure that needs this bug. */
const endingAt = (bug: string, subject: Subject): Subject => ({
  ...subject,
  async play(drawn, watching) {
    const outcome = await subject.play(drawn, watching);
    const { failure, failed = drawn } = outcome;
    if (failure === null) return outcome;
    const effects = { names: [failure.property], atUs: failure.atUs };
    // The story of a program is the recording of what it has sent.
    const story =
      drawn.program === undefined ? failed.story : (await subject.exhibit(failed, failure.property))?.story;
    return {
      ...outcome,
      isLast: story !== undefined && needsBug(bug, resolveScenario(story).run, effects),
    };
  },
  async shrink(drawn, property, options) {
    const short = await subject.shrink(drawn, property, options);
    if (short === null) return null;
    // A shorter story may violate the same property through another bug of an old release.
    const { run } = resolveScenario(short.story);
    return needsBug(bug, run, { names: [property], atUs: run.untilUs })
      ? short
      : ((await subject.shrink(drawn, property, { ...options, bug })) ?? short);
  },
});

async function plainSubject(options: SubjectOptions): Promise<Subject> {
  if ('story' in options) return overCases(options, (story) => storySubject(story, options));
  if ('profile' in options)
    return options.profile === 'clients'
      ? clientsSubject(options, playProgram)
      : profileSubject(options, playProgram);
  const { OwnCode } = await import('./code/ownCode.ts');
  const { code, hash, changes, ...asked } = options;
  for (const path of [code.path, resolve(code.shown)].filter((one) => existsSync(one))) {
    const own = await OwnCode.open({ ...code, path });
    if ((await own.hash()) === hash) return await own.subject(changes, asked);
  }
  throw new InputError({ id: 'wrong.otherCode', params: { path: code.shown } });
}
