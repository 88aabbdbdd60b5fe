/** `zablab diagnose zk1/ zk2/ zk3/`: what is on the disks of a stopped ensemble, and in which order it is safe to start it. */
import type { EnsembleConfig } from '../../../model/index.ts';
import { ID_MAX } from '../../../model/configuration/zooCfg/ensembleOf.ts';
import { firstLine } from '../../../apps/diagnose/disks/diskFiles.ts';
import { type DiskFinding, hex } from '../../../apps/diagnose/disks/findings.ts';
import { lengthOf } from '../../../apps/diagnose/disks/histories.ts';
import { type ServerDisk, serverDiskOf } from '../../../apps/diagnose/disks/serverDisk.ts';
import { startRulesOf } from '../../../apps/diagnose/disks/startRules.ts';
import {
  lostBy,
  safestOf,
  type Start,
  startsOf,
  type StoppedEnsemble,
} from '../../../apps/diagnose/disks/starts.ts';
import { type Account, verdictOf } from '../../../scenarios/run/account/account.ts';
import { applySettings } from '../../../scenarios/story/settings.ts';
import { readDataDirectory } from '../../files/databaseFiles.ts';
import type { DataDirectory } from '../../files/dataDirectory.ts';
import { printScreen } from '../../output/diagnosis.ts';
import { finding } from '../../output/strict.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { Block } from '../../terminal/table.ts';
import { type Label, diskMessage as message } from './diskTexts.ts';
import { bad, sentencesOf } from './diskVerdict.ts';
import type { StoryOutput } from './logs.ts';

/** Eleven have 462 smallest quorums. */
const VOTERS_MAX = 11;
const STARTS_SHOWN = 10;
/** Of one block on the screen. */
const LINES_SHOWN = 20;
const EPOCH_MAX = 2_000_000;
/** Of all directories. To open this many takes most of a second, however little they hold. */
const LOGS_MAX = 10_000;

const ANSWERS = { passed: 'healthy', failed: 'problem', noVerdict: 'unknown' } as const;

type Line = () => CliMessage;

interface Options {
  readonly json?: boolean;
  readonly release?: string | undefined;
  readonly out: StoryOutput | null;
}

/** @param listed - What a `zoo.cfg` says; without one, the directories are taken for all servers. */
export async function diagnoseDisks(
  directories: readonly DataDirectory[],
  listed: EnsembleConfig | null,
  options: Options,
  context: Context,
): Promise<Account> {
  const { release = listed?.release } = applySettings(
    { zablab: 3, ensemble: { servers: 1 }, steps: [] },
    options.release === undefined ? [] : [{ option: '--release', key: 'release', value: options.release }],
  ).ensemble;
  const rules = startRulesOf(release, listed ?? {});
  const ids = idsOf(directories, listed);
  checkLogCount(directories);
  const disks: ServerDisk[] = [];
  for (const [index, directory] of directories.entries())
    disks.push(serverDiskOf(await readDataDirectory(directory, ids[index] ?? 0, rules), rules));
  disks.sort((a, b) => a.id - b.id);
  const huge = disks.find(
    (disk) => disk.wouldStart && Math.max(disk.acceptedEpoch ?? 0, disk.lastZxid / 2 ** 32) > EPOCH_MAX,
  );
  if (huge !== undefined) throw new InputError(message('disks.hugeEpoch', { name: huge.name }));
  const members = listed?.servers ?? membersOf(disks);
  const starts = members.length > 1 ? startsOf({ disks, members, release }) : [];
  const safest = safestOf(starts);
  if (options.out !== null && safest === undefined)
    throw new InputError(message('disks.noStory', { path: options.out.path }));
  if (safest !== undefined) options.out?.write(safest.story);
  const said = (one: CliMessage): string => oneLine(context.text(one));
  const missing = members.length > 1 ? members.map(({ id }) => id).filter((id) => !ids.includes(id)) : [];
  const unnamed = directories.flatMap(({ shown, myid }, index) =>
    myid === null ? [{ name: shown, id: ids[index] ?? 0 }] : [],
  );
  const withoutMyid = unnamed.length < directories.length ? unnamed.map(({ id }) => id) : [];
  const joining = joiningOf({ disks, members }, starts, safest);
  // A server that cannot join is a problem, so "safe" gives way.
  const sentences = sentencesOf({ disks, starts, safest, missing, withoutMyid })
    .filter(({ outcome }) => joining.length === 0 || outcome !== 'seen')
    .concat(joining.map(bad));
  const verdict = said(message('disks.sentences', { all: sentences.map((one) => said(one.message)) }));
  const findings = disks.flatMap((disk) => disk.findings);
  const notes = [
    ...findings.filter(({ effect }) => effect === 'harmless').map((one) => lineOf(one, context)),
    ...(listed === null && disks.length > 1
      ? [said(message('disks.noList', { isEven: missing.length > 0 }))]
      : []),
    ...unnamed.map((one) => said(message('disks.noMyid', one))),
    ...(ids.includes(ID_MAX) ? [said(message('disks.extendedTypes', { id: ID_MAX }))] : []),
  ];
  const histories = historiesOf(disks, safest);
  const remedies = remediesOf(disks, safest, context);
  const account = sentences.map((one, index) => finding(String(index), one.outcome, said(one.message)));
  const report = { histories, remedies, notes, text: verdict, release: rules.release };
  if (options.json === true) {
    const lines = { histories: histories.map((line) => said(line())) };
    const answer = ANSWERS[verdictOf(account)];
    printJson({ ...documentOf(disks, starts, context), ...report, ...lines, answer }, context);
  } else printReport({ ...report, disks, starts, isNamed: options.release !== undefined }, context);
  return account;
}

interface Report extends Record<'remedies' | 'notes', readonly string[]> {
  readonly disks: readonly ServerDisk[];
  readonly starts: readonly Start[];
  readonly text: string;
  readonly histories: readonly Line[];
  readonly release: string;
  readonly isNamed: boolean;
}

function printReport(report: Report, context: Context): void {
  const { disks, starts, text, histories, remedies, notes, release, isNamed } = report;
  const said = (one: CliMessage): string => oneLine(context.text(one));
  const shown =
    starts.length > STARTS_SHOWN
      ? starts.toSorted((a, b) => lostBy(b) - lostBy(a)).slice(0, STARTS_SHOWN)
      : starts;
  const block = <Item>(of: Label, items: readonly Item[], textOf: (item: Item) => string): Block => {
    const count = items.length - LINES_SHOWN;
    const more = count > 0 ? [said(message('disks.more', { count }))] : [];
    return [said(message('disks.label', { of })), [...items.slice(0, LINES_SHOWN).map(textOf), ...more]];
  };
  const unknown = disks.flatMap(({ unknownFiles }) => unknownFiles);
  const damage = disks
    .flatMap(({ findings }) => findings)
    .filter(isDamage)
    .toSorted((a, b) => Number(b.effect === 'fatal') - Number(a.effect === 'fatal'));
  const blocks = [
    block('servers', disks, (disk) => said(message('disks.server', disk))),
    block('damage', damage, (one) => lineOf(one, context)),
    block('unknown', unknown, (file) => oneLine(file)),
    block('histories', histories, (line) => said(line())),
    block('starts', shown, (start) =>
      said(message('disks.start', { ...start, discarded: lengthOf(start.discarded), lost: lostBy(start) })),
    ),
    block('remedies', remedies, String),
    block('notes', notes, String),
  ];
  const counts = { directories: disks.length, shown: shown.length, starts: starts.length };
  const heading = said(message('disks.heading', { ...counts, release, isNamed }));
  printScreen({ title: text, heading, blocks, commands: [] }, context);
}

const lineOf = (one: DiskFinding, { language }: Context): string => oneLine(`${one.file}: ${one[language]}`);
const isDamage = ({ effect }: DiskFinding): boolean => effect !== 'harmless';

function checkLogCount(directories: readonly DataDirectory[]): void {
  const counts = directories.map(
    ({ databases }) =>
      databases.flatMap(({ names }) => names).filter((name) => name.startsWith('log.')).length,
  );
  const logs = counts.reduce((sum, count) => sum + count, 0);
  const name = directories[counts.indexOf(Math.max(...counts))]?.shown ?? '';
  if (logs > LOGS_MAX) throw new InputError(message('disks.tooManyLogs', { name, logs, most: LOGS_MAX }));
}

/** @returns Which servers cannot join after a start that loses nothing. The other starts are advised against already. */
function joiningOf(
  { disks, members }: Omit<StoppedEnsemble, 'release'>,
  starts: readonly Start[],
  safest: Start | undefined,
): readonly CliMessage[] {
  const leavingOut = starts.find((start) => start.cannotJoin.length > 0 && lostBy(start) === 0);
  if (safest === undefined || leavingOut === undefined) return [];
  if (safest.cannotJoin.length === 0)
    return [message('disks.cannotJoin', leavingOut), message('disks.allJoin', safest)];
  const ids = disks
    .filter(({ id, votedEpoch }) => safest.cannotJoin.includes(id) && votedEpoch >= (safest.epoch ?? 0))
    .map(({ id }) => id)
    .filter((id) => members.some((member) => member.id === id && member.role !== 'observer'));
  return [
    message('disks.cannotJoin', safest),
    ...(ids.length > 0 ? [message('disks.keepStopped', { ids })] : []),
  ];
}

/** @returns What to do with the servers that would not start or cannot join. */
function remediesOf(
  disks: readonly ServerDisk[],
  safest: Start | undefined,
  context: Context,
): readonly string[] {
  const said = (one: CliMessage): string => oneLine(context.text(one));
  const { first = [], cannotJoin = [] } = safest !== undefined && lostBy(safest) === 0 ? safest : {};
  // Only a quorum of sound disks is certain to have each answered transaction that a damaged file may hide.
  const isCovered =
    first.length > 0 && disks.every(({ id, history }) => !first.includes(id) || !history.isUnknown);
  const ids = disks
    .filter(({ id, wouldStart }) => (wouldStart ? cannotJoin.includes(id) : isCovered))
    .map(({ id }) => id);
  const repairs = disks
    .flatMap(({ findings }) => findings)
    .flatMap(({ file, remedy }) =>
      remedy === undefined ? [] : oneLine(`${file}: ${remedy[context.language]}`),
    );
  return [
    ...(ids.length > 0 ? [said(message('disks.refill', { first, ids }))] : []),
    ...(repairs.length > 0
      ? [said(message('disks.repair', { isAlternative: isCovered })), ...new Set(repairs)]
      : []),
  ];
}

/** @returns Where each server stands to the leader of the safest start. Of thousands of lines, only those that are printed are made. */
function historiesOf(disks: readonly ServerDisk[], safest: Start | undefined): readonly Line[] {
  const leader = disks.find(({ id }) => id === safest?.leader);
  if (safest === undefined || leader === undefined) return [];
  const behind = disks.filter(
    ({ id, lastZxid, isEmpty }) =>
      !isEmpty &&
      !safest.cannotJoin.includes(id) &&
      lastZxid < leader.lastZxid &&
      !safest.discarded.some(({ holders }) => holders.includes(id)),
  );
  return [
    ...safest.discarded.map(
      (span) => () => message('disks.diverges', { ...span, leader: leader.id, count: lengthOf([span]) }),
    ),
    ...behind.map((disk) => () => message('disks.behind', { ...disk, leader: leader.id })),
    ...disks
      .filter(({ id }) => safest.cannotJoin.includes(id))
      .map(
        (disk) => () => message('disks.laterEpoch', { ...disk, leader: leader.id, epoch: safest.epoch ?? 0 }),
      ),
  ];
}

/** Without `myid`, the number in the name of a directory, or one that is left. @throws InputError if they contradict each other or the list. */
function idsOf(directories: readonly DataDirectory[], listed: EnsembleConfig | null): readonly number[] {
  const [first] = directories;
  if (
    first !== undefined &&
    directories.every(({ myid, databases }) => myid === null && databases.length === 0)
  )
    throw new InputError(message('disks.nothing', { name: first.shown }));
  const named = directories.map(({ myid, shown }) => {
    if (myid === null) return null;
    const line = firstLine(myid.trimStart()).trim();
    if (!/^[+-]?\d+$/.test(line)) throw new InputError(message('disks.badMyid', { name: shown }));
    if (line.startsWith('-') || Number(line) > ID_MAX)
      throw new InputError(message('disks.idBeyondModel', { name: shown, id: line, most: ID_MAX }));
    return Number(line);
  });
  const ids = [...named];
  directories.forEach(({ shown }, index) => {
    const candidates = [
      Number(/(\d{1,2})\D*$/.exec(shown)?.[1]),
      ...(listed?.servers.map(({ id }) => id) ?? directories.map((_, at) => at + 1)),
    ];
    ids[index] ??= candidates.find((id) => id > 0 && !ids.includes(id)) ?? 0;
  });
  directories.forEach(({ shown }, index) => {
    const id = ids[index] ?? 0;
    const other = directories[ids.indexOf(id)]?.shown ?? '';
    if (ids.indexOf(id) !== index)
      throw new InputError(message('disks.sameMyid', { name: shown, other, id }));
    if (listed !== null && listed.standalone !== true && !listed.servers.some((server) => server.id === id))
      throw new InputError(message('disks.notListed', { name: shown, id }));
  });
  if (Math.max(ids.length, listed?.servers.length ?? 0) > VOTERS_MAX)
    throw new InputError(message('disks.tooMany', { most: VOTERS_MAX }));
  return ids.map((id) => id ?? 0);
}

/** Ensembles have an odd number of voters, so of an even number one is taken to be missing. That is the more careful guess. */
function membersOf(disks: readonly ServerDisk[]): StoppedEnsemble['members'] {
  const ids = disks.map(({ id }) => id);
  const unused = [...ids, 0].map((_, index) => index + 1).filter((id) => !ids.includes(id));
  const missing = ids.length % 2 === 0 ? unused.slice(0, 1) : [];
  return [...ids, ...missing].sort((a, b) => a - b).map((id) => ({ id, role: 'participant' }));
}

const documentOf = (
  disks: readonly ServerDisk[],
  starts: readonly Start[],
  { language }: Context,
): object => ({
  servers: disks.map((disk) => ({
    id: disk.id,
    directory: disk.name,
    acceptedEpoch: disk.acceptedEpoch,
    currentEpoch: disk.currentEpoch,
    lastZxid: hex(disk.lastZxid),
    empty: disk.isEmpty,
    wouldStart: disk.wouldStart,
    certain: disk.isCertain,
    damage: disk.findings.filter(isDamage).map((one) => ({
      file: one.file,
      fatal: one.effect === 'fatal',
      effect: one.effect,
      text: one[language],
      remedy: one.remedy?.[language] ?? null,
    })),
    unknownFiles: disk.unknownFiles,
  })),
  starts: starts.map((start) => ({
    first: start.first,
    leader: start.leader,
    epoch: start.epoch,
    discarded: lengthOf(start.discarded),
    mayBeAnswered: lostBy(start),
    cannotJoin: start.cannotJoin,
    zxids: start.discarded.map(({ from, to, holders }) => ({ from: hex(from), to: hex(to), holders })),
  })),
});
