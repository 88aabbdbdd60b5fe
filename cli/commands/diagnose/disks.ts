/** `zablab diagnose zk1/ zk2/ zk3/`: what is on the disks of a stopped ensemble, and in which order it is safe to start it. */
import { type EnsembleConfig, releaseMeant } from '../../../model/index.ts';
import { rulesOf } from '../../../model/release.ts';
import { lengthOf } from '../../../scenarios/analysis/disks/histories.ts';
import { hex, type ServerDisk, serverDiskOf } from '../../../scenarios/analysis/disks/serverDisk.ts';
import {
  lostBy,
  type Start,
  startsOf,
  type StoppedEnsemble,
} from '../../../scenarios/analysis/disks/starts.ts';
import { type Account, applySettings } from '../../../scenarios/index.ts';
import { type DataDirectory, readDataDirectory } from '../../files/dataDirectory.ts';
import { printScreen } from '../../output/diagnosis.ts';
import { finding } from '../../output/strict.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { Block } from '../../terminal/table.ts';
import { diskMessage as message } from './diskTexts.ts';
import type { StoryOutput } from './logs.ts';

/** Eleven have 462 smallest quorums. */
const VOTERS_MAX = 11;
const STARTS_SHOWN = 10;
const EPOCH_MAX = 2_000_000;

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
  const { release } = applySettings(
    { zablab: 2, ensemble: { servers: 1 }, steps: [] },
    options.release === undefined ? [] : [{ option: '--release', key: 'release', value: options.release }],
  ).ensemble;
  const needsSnapshot =
    rulesOf(release === undefined ? (listed?.release ?? releaseMeant()) : releaseMeant(release))
      .startsWithSnapshot && listed?.snapshotTrustEmpty !== true;
  const ids = idsOf(directories, listed);
  const disks: ServerDisk[] = [];
  const withoutLogs: ServerDisk[] = [];
  for (const [index, directory] of directories.entries()) {
    const files = await readDataDirectory(directory, ids[index] ?? 0);
    const disk = serverDiskOf(files, { needsSnapshot });
    disks.push(disk);
    if (files.logs.length === 0 && !disk.isEmpty) withoutLogs.push(disk);
  }
  disks.sort((a, b) => a.id - b.id);
  const huge = disks.find(
    (disk) => disk.wouldStart && Math.max(disk.acceptedEpoch ?? 0, disk.lastZxid / 2 ** 32) > EPOCH_MAX,
  );
  if (huge !== undefined) throw new InputError(message('disks.hugeEpoch', { name: huge.name }));
  const members = listed?.servers ?? membersOf(disks);
  // After a SNAP a server may have no log, but then it is not behind the others. Its log may be in a folder that was not given.
  const unknown = withoutLogs.filter(
    ({ lastZxid }) =>
      disks.every((other) => other.isEmpty || withoutLogs.includes(other)) ||
      disks.some((other) => other.lastZxid > lastZxid),
  );
  const starts = members.length > 1 ? startsOf({ disks, members, release }) : [];
  const safest = starts.filter(({ leader }) => leader !== null).toSorted((a, b) => lostBy(a) - lostBy(b))[0];
  if (options.out !== null && safest === undefined)
    throw new InputError(message('disks.noStory', { path: options.out.path }));
  if (safest !== undefined) options.out?.write(safest.story);
  const said = (one: CliMessage): string => oneLine(context.text(one));
  const verdict = said(
    unknown.length === 0
      ? verdictOf(disks, starts, safest)
      : message('disks.noLogs', { ids: unknown.map(({ id }) => id) }),
  );
  const damage = disks.flatMap((disk) =>
    disk.damage.map((one) => oneLine(`${one.file}: ${one[context.language]}`)),
  );
  const missing = members.map(({ id }) => id).filter((id) => !ids.includes(id));
  const notes = [
    ...(listed === null && disks.length > 1
      ? [message('disks.noList', { isEven: missing.length > 0 })]
      : missing.length > 0
        ? [message('disks.notGiven', { missing })]
        : []),
    ...directories.flatMap(({ shown, myid }, index) =>
      myid === null ? [message('disks.noMyid', { name: shown, id: ids[index] ?? 0 })] : [],
    ),
  ].map(said);
  const histories = (safest?.discarded ?? []).map((span) =>
    said(message('disks.diverges', { ...span, leader: safest?.leader ?? 0, count: lengthOf([span]) })),
  );
  const behind = disks.filter(
    ({ id, lastZxid, isEmpty }) =>
      !isEmpty &&
      lastZxid < (disks.find((disk) => disk.id === safest?.leader)?.lastZxid ?? 0) &&
      !safest?.discarded.some(({ holders }) => holders.includes(id)),
  );
  histories.push(
    ...behind.map(({ id, lastZxid }) =>
      said(message('disks.behind', { id, lastZxid, leader: safest?.leader ?? 0 })),
    ),
  );
  const isSafe =
    disks.every(({ wouldStart }) => wouldStart) &&
    starts.every((start) => start.leader !== null && lostBy(start) === 0);
  const account = [
    finding('starts', unknown.length > 0 ? 'missed' : isSafe ? 'seen' : 'bad', verdict),
    ...damage.map((text) => finding(text, 'bad', text)),
    ...(missing.length === 0 ? [] : [finding('missing', 'missed', notes[0] ?? verdict)]),
  ];
  if (options.json === true) {
    printJson({ ...documentOf(disks, starts, context), histories, notes, text: verdict }, context);
    return account;
  }
  const shown =
    starts.length > STARTS_SHOWN
      ? starts.toSorted((a, b) => lostBy(b) - lostBy(a)).slice(0, STARTS_SHOWN)
      : starts;
  const blocks: readonly Block[] = [
    [
      said(message('disks.label', { of: 'servers' })),
      disks.map((disk) => said(message('disks.server', disk))),
    ],
    [said(message('disks.label', { of: 'damage' })), damage],
    [said(message('disks.label', { of: 'histories' })), histories],
    [
      said(message('disks.label', { of: 'starts' })),
      shown.map((start) =>
        said(message('disks.start', { ...start, discarded: lengthOf(start.discarded), lost: lostBy(start) })),
      ),
    ],
    [said(message('disks.label', { of: 'notes' })), notes],
  ];
  printScreen(
    {
      title: verdict,
      heading: said(
        message('disks.heading', { directories: disks.length, shown: shown.length, starts: starts.length }),
      ),
      blocks,
      commands: [],
    },
    context,
  );
  return account;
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
    if (myid !== null && !(/^\s*\d{1,3}\s*$/.test(myid) && Number(myid) < 255))
      throw new InputError(message('disks.badMyid', { name: shown }));
    return myid === null ? null : Number(myid);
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
    if (listed !== null && listed.servers.length > 1 && !listed.servers.some((server) => server.id === id))
      throw new InputError(message('disks.notListed', { name: shown, id }));
  });
  if (Math.max(ids.length, listed?.servers.length ?? 0) > VOTERS_MAX)
    throw new InputError(message('disks.tooMany', { most: VOTERS_MAX }));
  return ids.map((id) => id ?? 0);
}

/** Ensembles have an odd number of voters, so of an even number one is taken to be missing. That is the more careful guess. */
function membersOf(disks: readonly ServerDisk[]): StoppedEnsemble['members'] {
  const ids = disks.map(({ id }) => id);
  const missing =
    ids.length % 2 === 0
      ? [[...ids, 0].map((_, index) => index + 1).find((id) => !ids.includes(id)) ?? 0]
      : [];
  return [...ids, ...missing].sort((a, b) => a - b).map((id) => ({ id, role: 'participant' }));
}

function verdictOf(
  disks: readonly ServerDisk[],
  starts: readonly Start[],
  safest: Start | undefined,
): CliMessage {
  const refusing = disks.filter(({ wouldStart }) => !wouldStart).map(({ id }) => id);
  if (starts.length === 0) return message('disks.tooFew', { refusing });
  if (safest === undefined) return message('disks.noQuorum', { refusing });
  const lost = Math.max(...starts.map(lostBy));
  if (lostBy(safest) > 0)
    return message('disks.noneSafe', {
      lost: lostBy(safest),
      holders: safest.discarded.findLast(({ mayBeAnswered }) => mayBeAnswered)?.holders ?? [],
    });
  if (lost === 0) return message('disks.anyOrder', { refusing });
  const isEnough = starts.every((start) => !start.first.includes(safest.leader ?? 0) || lostBy(start) === 0);
  return message('disks.startFirst', { first: isEnough ? [safest.leader ?? 0] : safest.first, lost });
}

const documentOf = (
  disks: readonly ServerDisk[],
  starts: readonly Start[],
  { language }: Context,
): object => ({
  servers: disks.map(({ id, name, acceptedEpoch, currentEpoch, lastZxid, isEmpty, wouldStart, damage }) => ({
    id,
    directory: name,
    acceptedEpoch,
    currentEpoch,
    lastZxid: hex(lastZxid),
    empty: isEmpty,
    wouldStart,
    damage: damage.map((one) => ({ file: one.file, fatal: one.isFatal, text: one[language] })),
  })),
  starts: starts.map((start) => ({
    first: start.first,
    leader: start.leader,
    epoch: start.epoch,
    discarded: lengthOf(start.discarded),
    mayBeAnswered: lostBy(start),
    zxids: start.discarded.map(({ from, to, holders }) => ({ from: hex(from), to: hex(to), holders })),
  })),
});
