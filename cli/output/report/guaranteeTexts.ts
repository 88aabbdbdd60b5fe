/** The headings and the labels of the table of guarantees. */
import { alternatives, count, grouped } from '../../../scenarios/text/format.ts';
import type { Broken, GuaranteeName } from '../../../search/guarantees/guarantee.ts';
import type { EnsembleFacts, GuaranteeTable, Row } from '../../../search/guarantees/table.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/guaranteeTexts.ts';

const counted = (amount: number, noun: string): string =>
  `${grouped(amount)} ${noun}${amount === 1 ? '' : 's'}`;

const names: Readonly<Record<GuaranteeName, string>> = {
  'split-brain': 'one leader',
  'lost-write': 'answered writes survive',
  'different-data': 'servers agree',
  outage: 'writes resume',
  'two-lock-holders': 'one holder of a lock',
  'stale-read': 'fresh read after sync',
};

function amountText({ tried, singleFaults: all, runs }: GuaranteeTable): string {
  if (all === null) return counted(runs, 'run');
  const { singleFaults: done, combinations, faultsMax } = tried;
  const part = done === 0 ? 'none' : done < all ? grouped(done) : 'each';
  const singles = all === 0 ? 'no single fault' : `${part} of ${counted(all, 'single fault')}`;
  return `${singles}, and ${combinations === 0 ? 'no combination' : `${counted(combinations, 'combination')} of up to ${faultsMax}`}`;
}

const limitsText = ({ verbs, maxFaults }: GuaranteeTable['limits']): string =>
  `${verbs ? `; only ${verbs.join(', ')}` : ''}${maxFaults ? `; at most ${count(maxFaults, 'fault')} in a run` : ''}`;

export const english = {
  'table.voters': (p: EnsembleFacts) =>
    `${p.voters === 1 && p.observers === 0 ? '1 server' : count(p.voters, 'voter')}${p.observers === 0 ? '' : `, ${count(p.observers, 'observer')}`}${p.isChanged ? ' at the start' : ''}`,
  'table.quorum'(p: EnsembleFacts & { failover: string | null }) {
    if (p.mayBeDown === null) return 'their files give different quorums';
    if (p.mayBeDown > 0)
      return `writes go on with any ${p.mayBeDown} down; ${p.failover === null ? 'no failover was seen' : `failover up to ${p.failover}`}`;
    if (p.voters === 1) return 'writes stop while it is down';
    if (p.needed.length === 0) return 'all voters together are no quorum';
    return `writes stop while ${p.needed.length === p.voters ? 'any 1' : `server ${alternatives(p.needed, 'en')}`} is down`;
  },
  'table.tried': (p: GuaranteeTable) =>
    `tried: ${amountText(p)}${limitsText(p.limits)}${p.isIncomplete ? '; the search is incomplete' : ''}`,
  'table.guarantee': () => 'guarantee',
  'table.fewest': () => 'fewest faults found',
  'table.cause': () => 'cause',
  'table.next': () => 'remedy and details',
  'table.name': (p: { name: GuaranteeName }) => names[p.name],
  'table.none': (p: { result: Exclude<Row['result'], 'broken'> }) =>
    ({ noneFound: 'no failure found', atRisk: 'no failure in these runs', notTried: 'not tried' })[p.result],
  'table.atRisk': () => 'the check of your file objects',
  'table.faults': (p: { faults: number; text: string }) => `${p.faults}: ${p.text}`,
  'table.healthy': () => 'with healthy disks',
  'table.excused': (p: { excuse: NonNullable<Broken['excuse']> }): string =>
    p.excuse === 'accepted' ? 'accepted' : 'listed in breaks',
  'table.excusedCause': (p: { excuse: string; cause: string }) => `${p.excuse}: ${p.cause}`,
  'table.besides': () => 'besides that',
  'table.unexamined': () => 'not shrunk or examined',
  'table.remedy': (p: { text: string }) => `remedy: ${p.text}`,
  'table.sameRemedy': () => 'remedy: as above',
  'table.unrecovered': (p: { runs: number }) => `${counted(p.runs, 'run')} could not recover; see --detail`,
  'table.noProof': () => 'Finding no failure is no proof: a longer search or another --seed may find more.',
  'table.neutral': () => 'Rows with · do not fail the search.',
  'table.remedies': () => 'Each remedy held against the faults of its row. Apply it, and search again.',
  'table.toAccept': (p: { option: string; isReplaced: boolean; hasRemedy: boolean }) =>
    `${p.hasRemedy ? 'To accept these bugs and search past them,' : 'No remedy was found for these bugs of ZooKeeper. To search past them,'} ${p.isReplaced ? 'use' : 'add'} ${p.option}`,
  'table.summary': (p: { broken: readonly string[] }) => `broken: ${p.broken.join('; ')}`,
  'table.brief': (p: { name: string; faults: number }) => `${p.name} (${count(p.faults, 'fault')})`,
};

export const tableMessage = messagesOf(english, chinese);
