/** A replay with the state of each server around each row, and questions about it. It uses no code of `search/argument`. */
import { beginRun } from '../../../api/index.ts';
import { moment } from '../../../scenarios/text/format.ts';
import { asServer, zxidAsPair as pair } from '../../../model/index.ts';
import { Trace } from '../../../sim/index.ts';

const zxidOf = (text) => {
  const [epoch, counter] = text.split('.').map(Number);
  return epoch * 2 ** 32 + counter;
};

/** `1, 2 and 4`, `1 to 5` or `1, 2, 3`. */
export function idsOf(text) {
  const ids = text.match(/\d+/g).map(Number);
  return text.includes(' to ') ? Array.from({ length: ids[1] - ids[0] + 1 }, (_, at) => ids[0] + at) : ids;
}

const sorted = (ids) => [...ids].toSorted((a, b) => a - b);
const logOf = ({ log }) => [...log].map(({ record }) => record.zxid);
const historyOf = (tree) => [...tree.history].map(({ zxid }) => zxid);

/** What a start would read. */
function filesOf(disk) {
  const snapshots = Object.entries(disk.files)
    .filter(([name, file]) => file.type === 'snapshot' && !disk.unreadableFiles.includes(name))
    .map(([, file]) => file);
  const newest = snapshots.toSorted((a, b) => a.zxid - b.zxid).at(-1);
  return [
    ...(newest ? historyOf(newest.tree) : []),
    ...logOf(disk).filter((zxid) => zxid > (newest?.zxid ?? 0)),
  ];
}

function stateOf(world, id) {
  const [server, disk] = [asServer(world.stateOf(id)), world.diskOf(id)];
  const { database, log, acceptedEpoch, currentEpoch, config, reconfig } = server ?? {};
  const tree = () => (server ? historyOf(database.tree) : []);
  return {
    isUp: server !== null,
    tree,
    records: () => (server ? [...database.tree.history] : []),
    log: () => logOf(disk.contents),
    files: () => filesOf(disk.contents),
    durable: () => filesOf(disk.durable),
    all: () =>
      server
        ? [...tree(), ...logOf({ log }).filter((one) => one > database.lastProcessedZxid)]
        : filesOf(disk.contents),
    cells: disk.contents.cells,
    zxid: database?.lastProcessedZxid,
    acceptedEpoch,
    currentEpoch,
    config,
    pending: server && reconfig.seen.version > config.membership.version ? reconfig.seen.quorum.voters : null,
  };
}

/** @returns The rows up to `untilUs`, each with the servers before and after its event. */
export function replay(scenario, untilUs) {
  const run = beginRun(scenario, { isUnchecked: true });
  const trace = (run.world.trace = new Trace());
  const states = () => Object.fromEntries(run.world.servers.map((id) => [id, stateOf(run.world, id)]));
  const rows = [];
  for (let before = states(); run.step(untilUs);) {
    const after = states();
    while (rows.length < trace.length) rows.push({ ...trace.row(rows.length), before, after });
    before = after;
  }
  return rows;
}

const PARTS = {
  S: '(\\d+)',
  Z: '(\\d+\\.\\d+)',
  T: '(\\d+\\.\\d+ s)',
  W: '(\\d+\\.\\d+) \\(.*\\)',
  IDS: '(\\d+(?:(?:, | and | to )\\d+)*)',
  SET: '\\{([\\d, ]+)\\}',
  AS: '(\\d+) \\(epoch (\\d+), zxid (\\d+\\.\\d+)\\)',
  SYNC: '(a DIFF|a snapshot|a TRUNC to \\d+\\.\\d+)',
  WEIGHT: '(?: \\(a quorum by weight\\))?',
  WHEN: '(at \\d+\\.\\d+ s, when [^;]+?|after [^;]+? at \\d+\\.\\d+ s)',
};

const patternOf = (text) => new RegExp(`^${text.replace(/<(\w+)>/g, (_, name) => PARTS[name])}\\.?$`);

/** Numbers and zxids as numbers, and all else as text. */
export const valueOf = (text) =>
  /^\d+$/.test(text) ? Number(text) : /^\d+\.\d+$/.test(text) ? zxidOf(text) : text;

export function match(table, text) {
  for (const [pattern, check] of Object.entries(table)) {
    const found = patternOf(pattern).exec(text);
    if (found) return check(...found.slice(1).map(valueOf));
  }
  throw new Error(`no check for: ${text}`);
}

export const is =
  (kind, fields = {}) =>
  (row) =>
    row.kind === kind && Object.entries(fields).every(([key, value]) => row.data[key] === value);

const DEEDS = {
  'its disk was wiped': () => (row) => row.data?.kind === 'wipe',
  'its disk lost files': () => (row) => row.data?.kind === 'lose',
  'its disk was restored from a backup': () => (row) => row.data?.kind === 'restore',
  'a power failure showed that its disk had only pretended to sync': () => (row) =>
    row.data?.kind === 'revert',
  'a file on its disk was damaged': () => (row) => row.data?.kind === 'flip',
  'its power failed': () => is('powerOff'),
  'it was killed': () => is('kill'),
  'it exited': () => is('exit'),
  'it (?:first started|restarted)': () => is('diskLoaded'),
  'leader <S> made it truncate its log to <Z>': (_, zxid) => is('truncated', { zxid }),
  'it received a snapshot from leader <S>': () => is('databaseReplaced', { mode: 'SNAP' }),
  'it reloaded its data after a TRUNC from leader <S>': () => is('databaseReplaced', { mode: 'TRUNC' }),
  'it applied the commit of a reconfig': () => is('configurationActivated', { source: 'commit' }),
  'it took the list of voters from a vote': () => is('configurationActivated', { source: 'notification' }),
  'it was established as leader': () => is('configurationActivated', { source: 'establishment' }),
  'it activated a list of voters': () => is('configurationActivated'),
  'it saw a list of voters in .*': () => is('configurationSeen'),
  'its role ended, and it applied the rest of its log': () => is('fastForwarded'),
  'its role ended': () => (row) => ['leaderLost', 'steppedDown'].includes(row.kind),
  'it was established as leader of epoch <S>': (epoch) => is('leaderEstablished', { epoch }),
  'it began epoch <S> as leader': (epoch) => is('epochEstablished', { epoch }),
  'it proposed epoch <S>': (epoch) => is('epochProposed', { epoch }),
  'it applied <Z>': (zxid) => is('applied', { zxid }),
  'it logged <Z>': (zxid) => is('appended', { zxid }),
  'it wrote snapshot <Z>': (zxid) => is('snapshotTaken', { zxid }),
  'it accepted <S> as its leader': (leader) => is('newLeaderAckSent', { leader }),
  'it promised epoch <S> to <S>': (epoch, leader) => is('ackEpochSent', { epoch, leader }),
  'it received (\\w+) from <S>': (type, peer) => (row) =>
    row.kind === 'deliver' && row.peer === peer && row.data.type.toUpperCase() === type,
};

export function questionsOn(rows) {
  const of = (id, fits) => rows.filter((row) => row.node === id && fits(row));
  const at = (id, time, fits) => of(id, (row) => moment(row.t) === time && fits(row));
  const some = (id, time, fits, holds = (_row, _after, _before) => true) =>
    at(id, time, fits).some((row) => holds(row, row.after[id], row.before[id]));
  const ever = (id, holds) => rows.some((row) => holds(row.after[id]));
  /** With "after", the change comes in a later event. */
  function when(id, text, holds) {
    const [, time, deed] = /^at (.*? s), when (.*)/.exec(text) ?? [];
    const [, earlierDeed, earlier] = /^after (.*) at (.* s)$/.exec(text) ?? [];
    const leader = /(?:from|^) ?leader (\d+)/.exec(deed ?? earlierDeed)?.[1];
    const isOfLeader = ({ i }) =>
      leader === undefined ||
      of(id, (row) => row.i <= i && row.kind === 'syncReceived').at(-1).data.leader === Number(leader);
    const found = at(id, time ?? earlier, match(DEEDS, deed ?? earlierDeed)).filter(isOfLeader);
    const changes = time ? found : found.flatMap(({ i }) => of(id, (row) => row.i > i).slice(0, 200));
    return changes.some((row) => holds(row.after[id], row.before[id], row));
  }
  const hasVoters = (ids) => (row) => String(sorted(row.data.voters)) === String(idsOf(String(ids)));
  const isList = (voters, text) => String(sorted(voters ?? [])) === String(idsOf(String(text)));
  const began = (id, epoch, time, ids) =>
    at(id, time, is('epochEstablished', { epoch }))
      .filter(hasVoters(ids))
      .concat(
        at(id, time, is('syncDecided')).filter(({ i }) =>
          idsOf(String(ids)).every(
            (one) =>
              one === id || of(one, is('ackEpochSent', { epoch, leader: id })).some((row) => row.i < i),
          ),
        ),
      );
  const commits = (id, zxid, time, ids) =>
    at(
      id,
      time,
      (row) =>
        is('committed', { zxid })(row) ||
        (row.kind === 'leaderEstablished' && row.after[id].tree().includes(zxid)),
    ).filter(hasVoters(ids));
  const isCommitted = (zxid, until = Infinity) =>
    rows.some(
      (row) =>
        row.i < until &&
        (is('committed', { zxid })(row) ||
          (row.kind === 'leaderEstablished' && row.after[row.node].tree().includes(zxid))),
    );
  const promise = (id, epoch, time, to) =>
    at(
      id,
      time,
      (row) =>
        is('epochProposed', { epoch })(row) ||
        is('ackEpochSent', { epoch, ...(typeof to === 'number' && { leader: to }) })(row),
    );
  const sync = (leader, packet, time, peerZxid, learner) =>
    at(
      leader,
      time,
      is('syncDecided', { ...(peerZxid !== undefined && { peerZxid }), ...(learner && { learner }) }),
    ).filter(
      ({ data }) =>
        packet === { DIFF: 'a DIFF', SNAP: 'a snapshot', TRUNC: `a TRUNC to ${pair(data.zxid)}` }[data.mode],
    );
  const carries = (zxid) => (row) => row.kind === 'deliver' && row.data.record?.zxid === zxid;
  const acks = (text) =>
    match(
      {
        '<S> acknowledged <Z> at <T>': (id, zxid, time) =>
          at(
            id,
            time,
            (row) => is('ackSent', { zxid })(row) || is('ackCounted', { zxid, learner: id })(row),
          ).map((row) => [row, id]),
        '<S> acknowledged the history of leader <S> at <T>': (id, leader, time) =>
          at(id, time, is('newLeaderAckSent', { leader })).map((row) => [row, id]),
        '<S> committed <Z> at <T>': (id, zxid, time) =>
          at(id, time, is('applied', { zxid })).map((row) => [row, id]),
        'leader <S> relied on (?:its own ACK|the ACK of <S>) at <T>': (leader, who, time) => {
          const id = who ?? leader;
          const counts = (row) =>
            row.kind === 'applied' || (row.data?.voters ?? row.data?.acks)?.includes(id);
          return at(leader, time, counts).map((row) => [row, id]);
        },
      },
      text,
    );
  const stands = (id, epoch, zxid) =>
    of(
      id,
      (row) =>
        ['leaderStarts', 'ackEpochSent'].includes(row.kind) &&
        row.data.zxid === zxid &&
        row.after[id].currentEpoch === epoch,
    ).length > 0;
  const isOlder = (epoch, zxid, otherEpoch, otherZxid) =>
    epoch < otherEpoch || (epoch === otherEpoch && zxid < otherZxid);
  const lose = (place, zxid) => (after, before) =>
    before[place]().includes(zxid) && !after[place]().includes(zxid);
  const gain = (zxid) => (after) => [...after.all(), ...after.log()].includes(zxid);
  const got = (id, text, holds = (_zxid, _row) => true) =>
    match(
      {
        'got <Z> <WHEN>': (zxid, how) =>
          when(id, how, (after, _, row) => gain(zxid)(after) && holds(zxid, row)),
        '(applied|logged) <Z> (?:\\(.*\\) )?at <T>': (did, zxid, time) =>
          some(
            id,
            time,
            did === 'logged' ? is('appended') : is('applied', { zxid }),
            (row, after) => gain(zxid)(after) && holds(zxid, row),
          ),
      },
      text,
    );
  const leavesOut =
    (zxid) =>
    ({ i, node, data: { learner } }) => {
      const end = of(node, (row) => row.i > i && is('syncDecided', { learner })(row))[0]?.i ?? Infinity;
      const sent = of(node, (row) => row.i > i && row.i < end && row.kind === 'send' && row.peer === learner);
      return !sent.some(({ data }) => data.record?.zxid === zxid);
    };
  const isVote = (vote, leader, epoch, zxid) =>
    vote.leader === leader && vote.peerEpoch === epoch && vote.zxid === zxid;

  return {
    of,
    at,
    some,
    ever,
    when,
    hasVoters,
    isList,
    began,
    commits,
    isCommitted,
    promise,
    sync,
    carries,
    acks,
    stands,
    isOlder,
    lose,
    gain,
    got,
    leavesOut,
    isVote,
  };
}
