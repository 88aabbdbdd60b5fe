/** Makes the subject of a campaign from its options. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { resolveScenario } from '../../api/runs.ts';
import type { Remark } from '../../scenarios/run/account/account.ts';
import { breachesOf } from '../../scenarios/run/failure.ts';
import { withOverlaps } from '../../search/overlap/withOverlaps.ts';
import { profileSubject } from '../../search/defaultSubject.ts';
import { clientsSubject } from '../../search/programs/builtIn.ts';
import type { Subject } from '../../search/subject.ts';
import { storySubject } from '../../search/subjects/stories.ts';
import { playProgram } from '../live/programs/playProgram.ts';
import { InputError } from '../terminal/errors.ts';
import type { SubjectOptions } from './subjectOptions.ts';
import { overCases } from '../../search/subjects/cases.ts';
import { asking } from '../../search/subjects/asking.ts';
import { tellingLimits } from './faultOptions.ts';

type OnRemark = (remark: Remark) => void;

let last: { readonly key: string; readonly subject: Promise<Subject> } | null = null;

/** A thread gets many tasks about one subject. @throws InputError about a file of the user. */
export function subjectOf(options: SubjectOptions, onFailedAsWritten?: OnRemark): Promise<Subject> {
  const key = JSON.stringify(options);
  if (last?.key === key) return last.subject;
  const subject =
    'code' in options
      ? plainSubject(options)
      : newSubject(options, onFailedAsWritten).then((runs) =>
          tellingLimits(asking(runs, { ...options, about: 'story' in options ? 'harms' : 'model' }), options),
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

async function newSubject(options: SubjectOptions, onFailedAsWritten?: OnRemark): Promise<Subject> {
  const subject = await plainSubject(options, onFailedAsWritten);
  if (!isForSplitBrain(options) || subject.listed || 'skipsOverlaps' in options) return subject;
  return withOverlaps(subject, {
    isHarmSought: 'find' in options && options.find === 'split-brain',
    ...('story' in options && { expected: breachesOf(resolveScenario(options.story).run) }),
  });
}

async function plainSubject(options: SubjectOptions, onFailedAsWritten?: OnRemark): Promise<Subject> {
  if ('story' in options)
    return overCases(options, (story, label) =>
      storySubject(story, options, (remark) => onFailedAsWritten?.({ ...remark, ...(label && { label }) })),
    );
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
