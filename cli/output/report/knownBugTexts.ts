/** What a search says about the known bugs that it has met. */
import type { KnownBugRuns } from '../../../scenarios/run/account/knownBugRuns.ts';
import type { HarmName } from '../../../scenarios/run/harm/harm.ts';
import { count, grouped } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/knownBugTexts.ts';

const runsText = (runs: number): string => `${grouped(runs)} ${runs === 1 ? 'run' : 'runs'}`;

const harms: Readonly<Record<HarmName, string>> = {
  'split-brain': 'split brain',
  'lost-write': 'lost write',
  'different-data': 'different data',
  outage: 'outage',
};

export const english = {
  'known.bug': () => 'known bug',
  'known.runs': () => 'runs',
  'known.worst': () => 'worst harm seen',
  'known.command': () => 'to see it',
  'known.harm': (p: { harm: HarmName | null }) => (p.harm === null ? 'none yet' : harms[p.harm]),
  'known.notPursued': () =>
    'none yet: not soon after the violation; it may follow later, or with more faults',
  'known.brief': (p: { all: readonly KnownBugRuns[]; hasFailed: boolean }) =>
    `known bugs${p.hasFailed ? '' : ', which do not fail this search'}: ${p.all.map(({ bug, runs, harm }) => `${bug} in ${runsText(runs)}${harm === null ? '' : ` (${harms[harm]})`}`).join(', ')}`,
  'known.passed': (p: { runs: number; bugs: number; isOfModel: boolean }) =>
    `${p.isOfModel ? 'No new failure' : 'Nothing that this search asks about failed'} in ${runsText(p.runs)}; ${count(p.bugs, 'known bug')} of the release occurred.`,
  'known.nothingNew': (p: { runs: number }) =>
    `Nothing was new: a known bug explains each failure (${runsText(p.runs)}).`,
  'known.new': (p: { runs: number }) =>
    `New: ${runsText(p.runs)} failed in a way that no known bug explains; see above.`,
  'known.unknown': () => 'It is not known whether anything was new; see above.',
  'known.violated': (p: { properties: number }) => `${count(p.properties, 'other')} violated by known bugs`,
};

export const knownMessage = messagesOf(english, chinese);
