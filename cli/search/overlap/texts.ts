/** What a search says about split brain, and about leaders that overlap. */
import { grouped, list, moment } from '../../../scenarios/text/format.ts';
import type { OverlapKind, SightingKind } from '../../../search/overlap/facts.ts';
import type { SetupGap } from '../../../search/overlap/premises.ts';
import type { Longest } from '../../../search/overlap/tally.ts';
import { clientText } from '../../../scenarios/text/narration/party.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { unbroken } from '../../terminal/width.ts';
import { chinese } from './zh-CN/texts.ts';

const at = (us: number): string => unbroken(moment(us));
const runs = (amount: number): string => `${grouped(amount)} ${amount === 1 ? 'run' : 'runs'}`;

const states: Readonly<Record<OverlapKind, string>> = {
  leading: 'LEADING',
  established: 'established as leaders, in different epochs',
  serving: 'established, and neither was paused',
};

const sightings: Readonly<Record<SightingKind, string>> = {
  staleRead: 'a stale read',
  staleAfterSync: 'a stale read after sync',
  oldMembers: 'an old list of members',
  twoHolders: 'two holders of a lock',
  unansweredWrite: 'a write without an answer',
};

const setupGaps: Readonly<Record<SetupGap, string>> = {
  lists: 'servers have different lists of members',
  reconfig: 'a reconfig changes the members',
  oracle: 'with an oracle, one of two servers is a quorum',
  disk: 'a disk can lose what its server has acknowledged',
};

const ticks = (tickTime: number | null): string =>
  tickTime === null ? 'tickTime not recorded' : unbroken(`tickTime ${tickTime} ms`);

/** `more`: how many are not named. */
interface Bugs {
  readonly names: readonly string[];
  readonly more: number;
}

const bugs = ({ names, more }: Bugs): string =>
  `${names.length === 1 ? 'the bug' : 'the bugs'} ${list(more === 0 ? names : [...names, `${more} more`], 'en')}`;

export interface Party {
  readonly client: number | string;
  readonly server: number;
  readonly atUs: number;
}

export const english = {
  'overlap.quorumsMeet': () =>
    'With one list of members, any two quorums have a server in common. That server promises each epoch only once, and keeps what it has acknowledged, so the protocol allows no split brain. This guarantee can fail if servers have different lists, if a disk loses what it has synced, with a reconfig, or through known bugs that these runs do not have.',
  'overlap.noProof': () => 'Runs are evidence, not proof. A split brain is not ruled out here:',
  'overlap.setup': (p: { gap: SetupGap }) => setupGaps[p.gap],
  'overlap.epochBugs': (p: Bugs) => `${bugs(p)} can break the rules that give each epoch one leader`,
  'overlap.lossBugs': (p: Bugs) =>
    `${bugs(p)} can lose an acknowledged transaction, which an old leader may still commit`,
  'overlap.unchecked': (p: { releases: readonly string[] }) =>
    `the bugs of ZooKeeper ${list(p.releases, 'en')} were not checked`,
  'overlap.noSplit': (p: { runs: number }) =>
    `No split brain in ${runs(p.runs)}: no two leaders served in one epoch, and none committed different histories.`,
  'overlap.partly': (p: { runs: number; unknown: number }) =>
    p.runs === 0
      ? 'Split brain was not ruled out: no run was checked to its end.'
      : `No split brain in ${grouped(p.runs)} of ${runs(p.runs + p.unknown)}: no two leaders served in one epoch, and none committed different histories. ${runs(p.unknown)} ${p.unknown === 1 ? 'was' : 'were'} not checked to the end.`,
  'overlap.split': (p: { runs: number; of: number }) =>
    `Split brain in ${grouped(p.runs)} of ${runs(p.of)}: two leaders of one epoch, or two that committed different histories.`,
  'overlap.first': (p: { run: number }) => `first in run ${p.run}`,
  'overlap.never': () => 'No run had two servers that were LEADING at once.',
  'overlap.heading': () =>
    'A leader that was replaced does not know it at once. Runs in which two servers were both:',
  'overlap.kind': (p: Longest & { kind: OverlapKind }) =>
    `${states[p.kind]}: ${p.runs === 0 ? 'in no run' : `in ${runs(p.runs)}, for at most ${at(p.longestUs)} (${ticks(p.tickTime)})`}`,
  'overlap.notVaried': () => 'What clients see during an overlap was not checked: no run was suitable.',
  'overlap.varied': (p: { runs: number }) =>
    `${runs(p.runs)} with two established leaders ${p.runs === 1 ? 'was' : 'were'} repeated with clients at both leaders. Results at the old leader:`,
  'overlap.sighting': (p: { kind: SightingKind; runs: number; tried: number }) =>
    `${sightings[p.kind]}: ${
      p.tried === 0
        ? 'not tried in any run'
        : `tried in ${runs(p.tried)}, seen in ${p.runs === 0 ? 'none' : grouped(p.runs)}`
    }${p.kind === 'twoHolders' && p.runs === 0 ? '; it needs two leaders that serve for longer than a session timeout' : ''}`,

  'overlap.ofRun': () => 'overlaps',
  'overlap.span': (p: { kind: OverlapKind; servers: readonly number[]; fromUs: number; lastedUs: number }) =>
    `${at(p.lastedUs)} from ${at(p.fromUs)}: ${list(p.servers, 'en')} were ${states[p.kind]}`,
  'overlap.tickTime': (p: { tickTime: number }) => `with ${ticks(p.tickTime)}`,
  'overlap.narrated': () => 'The run, around its longest overlap:',
  'overlap.narratedVariation': () =>
    'The run again, with clients at each of its first two overlapping leaders:',
  'overlap.clients': () => 'clients',
  'overlap.nothingSeen': (p: { tried: readonly SightingKind[] }) =>
    p.tried.length === 0
      ? 'Nothing was tried: no request was sent to an old leader while a new one was established.'
      : `Tried, and not seen: ${list(
          p.tried.map((kind) => sightings[kind]),
          'en',
        )}.`,
  'overlap.seen': (p: { kind: SightingKind; text: string }) => `${sightings[p.kind]}: ${p.text}`,
  'overlap.twoHolders': (p: { path: string; first: Party; second: Party }) =>
    `${clientText(p.second.client)} got ${p.path} from server ${p.second.server} at ${at(p.second.atUs)}. ${clientText(p.first.client)} had it since ${at(p.first.atUs)}, and was still connected to server ${p.first.server}.`,
  'overlap.unanswered': (p: { path: string; asked: Party; lostUs: number }) =>
    `${clientText(p.asked.client)} sent a write of ${p.path} to server ${p.asked.server} at ${at(p.asked.atUs)}, and lost its connection at ${at(p.lostUs)}.`,
  'overlap.view': () => 'In the page, while "zablab view" runs:',
  'overlap.saved': () => 'As a story:',
  'overlap.toSave': () => 'Add --out FOLDER to save it as a story.',
};

export const overlapMessage = messagesOf(english, chinese);
