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
import { clientSearch, guaranteeSearch } from '../../search/guarantees/guaranteeSearch.ts';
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
      : newSubject(options, onFailedAsWritten).then((runs) => tellingLimits(runs, options));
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
  const withLeaders = (subject: Subject): Subject =>
    !isForSplitBrain(options) || 'isEachFault' in options || 'isAlone' in options
      ? subject
      : withOverlaps(subject, {
          isHarmSought: 'find' in options && options.find === 'split-brain',
          ...('story' in options && { expected: breachesOf(resolveScenario(options.story).run) }),
        });
  if (!('story' in options))
    return asking(withLeaders(await plainSubject(options)), { ...options, about: 'model' });
  if (options.findOfClients) return clientSearch(options, options.findOfClients);
  if (options.seed !== undefined) return guaranteeSearch(options, onFailedAsWritten, withLeaders);
  const runs = overCases(options, (story, label) =>
    storySubject(story, options, (remark) => onFailedAsWritten?.({ ...remark, ...(label && { label }) })),
  );
  return asking(withLeaders(runs), { ...options, about: 'harms' });
}

async function plainSubject(options: Exclude<SubjectOptions, { readonly story: unknown }>): Promise<Subject> {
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
