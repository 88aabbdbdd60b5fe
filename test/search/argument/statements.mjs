/** Checks each value that an argument states against a plain replay. It reads the English sentences. */
import { expect } from 'vitest';
import { electionChecks } from './elections.mjs';
import { idsOf, is, match, questionsOn, replay } from './plainReplay.mjs';

/** @returns For each kind of statement, whether the rows bear it out. */
function checksOn(rows) {
  const {
    of,
    some,
    ever,
    when,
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
  } = questionsOn(rows);
  return {
    'Standalone server <S> committed <W> at <T>': (id, zxid, time) =>
      some(id, time, is('applied', { zxid }), (_, after) => after.config.isStandalone),
    'Leader <S> committed (?:its history, which has )?<W>,? at <T> with the ACKs? of <IDS><WEIGHT>': (
      id,
      zxid,
      time,
      ids,
    ) => commits(id, zxid, time, ids).length > 0,
    'Leader <S> had <Z> when it changed the voters to <SET> at <T>, with the ACKs of <IDS>': (
      id,
      zxid,
      set,
      time,
      ids,
    ) =>
      some(
        id,
        time,
        is('configurationActivated'),
        ({ data }, after) =>
          isList(data.acks, ids) && isList(data.active.quorum.voters, set) && after.all().includes(zxid),
      ),
    '<Z> was written in standalone mode, and only <S> had it': (zxid, id) =>
      of(id, is('applied', { zxid })).some(({ after }) => after[id].config.isStandalone) ||
      // It was on the disk before the run. Only a standalone server writes in epoch 0.
      (zxid < 2 ** 32 &&
        rows.some(({ after }) => after[id]?.all().includes(zxid)) &&
        rows.every(({ node, after }) => node === id || !after[node]?.all().includes(zxid))),
    '<S> started standalone at <T>': (id, time) =>
      some(id, time, is('diskLoaded'), (_, after) => after.config.isStandalone),
    '<S> began epoch <S> at <T> with the promises? of <IDS><WEIGHT>(?:; <IDS> (?:is|are) in both quorums)?': (
      id,
      epoch,
      time,
      ids,
      both,
    ) =>
      began(id, epoch, time, ids).length > 0 &&
      idsOf(String(both ?? ids)).every((one) => idsOf(String(ids)).includes(one)),
    '<S> (?:serves clients alone|runs standalone, and asks no other server)': (id) =>
      ever(id, ({ config }) => config?.isStandalone),
    '<S> leads epoch <S> (?:alone|with <IDS>)': (id, epoch, ids = id) =>
      of(id, is('leaderEstablished', { epoch })).length > 0 &&
      idsOf(String(ids)).every((one) => of(one, is('stateChanged', { leader: id })).length > 0),
    '<S> had <Z> on disk': (id, zxid) => ever(id, (state) => state.durable().includes(zxid)),
    '<S> still had <Z> when it promised epoch <S> at <T>': (id, zxid, epoch, time) =>
      promise(id, epoch, time).some((row) => row.after[id].all().includes(zxid)),
    '<AS> looked at least as new as <AS>(, because the epoch counts first)?': (a, e, z, b, f, y, why) =>
      stands(a, e, z) && stands(b, f, y) && !isOlder(e, z, f, y) && (why === undefined) === z >= y,
    '<S> looked as new as <S>: both had epoch <S> and zxid <Z>': (a, b, e, z) =>
      stands(a, e, z) && stands(b, e, z),
    '<AS> followed <AS>': (a, e, z, b, f, y) =>
      stands(a, e, z) &&
      stands(b, f, y) &&
      isOlder(f, y, e, z) &&
      of(a, is('ackEpochSent', { leader: b, zxid: z })).length > 0,
    '<S> and <S> have applied the same transactions': (a, b) =>
      rows.some(
        ({ after }) => after[a].tree().length > 0 && String(after[a].tree()) === String(after[b].tree()),
      ),
    'Leader <S> lacked <W>, which is safe: no leader had committed it': (id, zxid) =>
      of(id, is('syncDecided')).some(
        (row) => !row.after[id].tree().includes(zxid) && !isCommitted(zxid, row.i),
      ),
    '<S> answered <W>, which no leader has committed': (id, zxid) =>
      rows.some(
        (row) =>
          row.kind === 'send' &&
          row.node === id &&
          JSON.stringify(row.data).includes(`"zxid":${zxid}`) &&
          !isCommitted(zxid, row.i),
      ),
    '<S> applied <W> at <T>, before any leader had committed it': (id, zxid, time) =>
      some(id, time, is('applied', { zxid }), ({ i }) => !isCommitted(zxid, i)),
    '<S> activated the voters <SET> at <T>, before any leader had committed the reconfig <Z>': (
      id,
      set,
      time,
      version,
    ) =>
      some(
        id,
        time,
        is('configurationActivated', { version }),
        ({ i, data }) => isList(data.active.quorum.voters, set) && !isCommitted(version, i),
      ),
    '<S> (began epoch|committed) ([\\d.]+) at <T> with only (?:server )?<IDS>, which is not a quorum of the (new )?voters <SET>( by their groups and weights)?(?: of a pending reconfig)?':
      (id, did, value, time, ids, isNew, set, isWeighted) =>
        (did === 'committed' ? commits(id, value, time, ids) : began(id, value, time, ids)).some(
          ({ before }) => isList(isNew ? before[id].pending : before[id].config.quorum.voters, set),
        ) &&
        (isWeighted !== undefined ||
          2 * idsOf(String(set)).filter((one) => idsOf(String(ids)).includes(one)).length <=
            idsOf(String(set)).length),
    'these two do not: <S> had the voters <SET>, and <S> had <SET>': (a, one, b, other) =>
      [
        [a, one],
        [b, other],
      ].every(([id, set]) =>
        of(id, (row) =>
          ['epochEstablished', 'syncDecided', 'committed', 'configurationActivated'].includes(row.kind),
        ).some((row) => [row.before, row.after].some((state) => isList(state[id].config.quorum.voters, set))),
      ),
    '<S> and <S> give the voters <SET> different groups or weights': (a, b) =>
      rows.some(
        ({ after }) =>
          after[a].isUp &&
          after[b].isUp &&
          JSON.stringify(after[a].config.quorum) !== JSON.stringify(after[b].config.quorum),
      ),
    '<S> promised epoch <S> to (\\w+) at <T>, and again to (\\w+) at <T>': (id, epoch, a, first, b, second) =>
      promise(id, epoch, first, a).length > 0 && promise(id, epoch, second, b).length > 0,
    '<S> (?:lost|forgot) its promise of epoch <S> <WHEN>': (id, epoch, text) =>
      when(id, text, (after) => (after.cells.acceptedEpoch ?? 0) < epoch) &&
      ever(id, (state) => state.acceptedEpoch >= epoch),
    '(.*), although <S> had promised epoch <S> at <T>': (ack, id, epoch, time) =>
      acks(ack).some(([row, who]) => who === id && promise(id, epoch, time).some(({ i }) => i < row.i)),
    '(.* s), when <Z> was (not yet synced|in a part of its log|in none of its files).*': (ack, zxid, where) =>
      acks(ack).some(([{ after }, id]) => {
        const [inLog, inFiles, isDurable] = ['log', 'files', 'durable'].map((place) =>
          after[id][place]().includes(zxid),
        );
        return (
          !isDurable &&
          where === (inFiles ? 'not yet synced' : inLog ? 'in a part of its log' : 'in none of its files')
        );
      }),
    '<S> (?:lost|had) <Z>(?: from its disk)?( only in memory, and lost it)? <WHEN>(?:; leader <S> still counted its ACK for a commit at <T>)?':
      (id, zxid, inMemory, text, leader, time) =>
        when(
          id,
          text,
          (after, before, { i }) =>
            (lose('all', zxid)(after, before) ||
              lose('files', zxid)(after, before) ||
              (before.files().includes(zxid) && !after.all().includes(zxid)) ||
              (after.log().includes(zxid) === false &&
                after.files().includes(zxid) === false &&
                before.isUp === false)) &&
            !(inMemory && rows.some((row) => row.i < i && row.after[id].log().includes(zxid))) &&
            (leader === undefined ||
              some(leader, time, (row) => row.i > i && (row.data?.voters ?? row.data?.acks)?.includes(id))),
        ),
    '<S> had <Z> in memory until it lost that copy, too, <WHEN>': (id, zxid, text) =>
      when(id, text, (after) => !after.tree().includes(zxid)) &&
      ever(id, (state) => state.all().includes(zxid)),
    '<W> was committed before the run: <IDS> began with it on disk': (zxid, ids) =>
      idsOf(String(ids)).every((id) => rows[0].after[id].durable().includes(zxid)),
    '<S> took <Z> for its last zxid as it began to lead at <T>, although its log had <Z>': (
      id,
      zxid,
      time,
      had,
    ) => zxid < had && some(id, time, is('leaderStarts', { zxid }), (_, after) => after.all().includes(had)),
    '<S> reported zxid <Z> to <S> at <T>, although it had <Z>': (id, zxid, leader, time, had) =>
      zxid < had &&
      some(id, time, is('ackEpochSent', { leader, zxid }), (_, after) => after.all().includes(had)),
    '<S> reported epoch <S> to <S> at <T>, although it had acknowledged the leader of epoch <S>': (
      id,
      currentEpoch,
      leader,
      time,
      epoch,
    ) =>
      currentEpoch < epoch &&
      some(id, time, is('ackEpochSent', { leader, currentEpoch })) &&
      of(
        id,
        (row) => ['newLeaderAckSent', 'leaderEstablished'].includes(row.kind) && row.data.epoch === epoch,
      ).length > 0,
    '<S> stored epoch <S> without <Z> on its disk <WHEN>': (id, epoch, zxid, text) =>
      when(id, text, (after) => after.cells.currentEpoch === epoch && !after.durable().includes(zxid)),
    '<S> skipped <Z> <WHEN>': (id, zxid, text) =>
      when(id, text, (after) => Math.max(after.zxid, ...after.all()) >= zxid && !after.all().includes(zxid)),
    '<S> applied <W> with (?:a time|contents) of its own': (id, zxid) =>
      ever(id, (state) => {
        const own = state.records().find((one) => one.zxid === zxid);
        return own && !rows.some((row) => row.kind === 'proposed' && row.data.record.hash === own.hash);
      }),
    '<S> proposed <W> at <T>, although it had already applied <Z>': (id, zxid, time, last) =>
      zxid <= last &&
      some(
        id,
        time,
        (row) => row.data?.record?.zxid === zxid,
        (_, after) => after.tree().includes(last),
      ),
    '<Z> is both ".*" and, on <S>, ".*"': (zxid, id) =>
      ever(id, (state) => state.tree().includes(zxid)) &&
      new Set(rows.filter((row) => row.data?.record?.zxid === zxid).map(({ data }) => data.record.hash))
        .size > 1,
    '<S> (?:had )?received <Z> from (?:leader )?<S> at <T>': (id, zxid, peer, time) =>
      some(id, time, carries(zxid), (row) => row.peer === peer),
    '<S> reported only <Z>, so leader <S> sent <SYNC> at <T>, which did not remove <Z>': (
      id,
      said,
      leader,
      packet,
      time,
      zxid,
    ) =>
      said < zxid &&
      sync(leader, packet, time, said, id).some(({ i }) =>
        rows.some((row) => row.i > i && row.after[id].tree().includes(zxid)),
      ),
    'leader <S> sent <SYNC> at <T> to <S>, whose last zxid was <Z>, and \\d+ kept <Z>': (
      leader,
      packet,
      time,
      id,
      said,
      zxid,
    ) =>
      sync(leader, packet, time, said, id).some(({ i }) =>
        gain(zxid)(of(id, (row) => row.i > i && row.kind === 'newLeaderAckSent')[0].after[id]),
      ),
    '(/.*) on <S> is not what its transactions give': (_, id) => ever(id, (state) => state.tree().length > 0),
    '(/.*) went wrong on <S> <WHEN>': (_, id, text) =>
      when(id, text, (after, before) => after.zxid !== before.zxid || after.tree().length > 0),

    '<S> (?:got its voters|read a zoo.cfg without other servers) <WHEN>': (id, text) =>
      when(
        id,
        text,
        (after, before, { kind }) =>
          kind === 'diskLoaded' ||
          JSON.stringify(after.config.quorum) !== JSON.stringify(before.config.quorum),
      ),
    '<S> (?:deleted zoo.cfg.dynamic.next at <T>, and )?forgot the pending voters <SET> <WHEN>': (
      id,
      time,
      set,
      text,
    ) =>
      (time === undefined || some(id, time, is('configurationWritten', { file: 'nextDeleted' }))) &&
      ever(id, ({ pending }) => isList(pending, set)) &&
      when(id, text, ({ pending, config }) => !isList(pending, set) && !isList(config.quorum.voters, set)),
    '(?:<S> knew of its promise: its acceptedEpoch was|The acceptedEpoch of <S> was only) <S>': (
      a,
      b,
      epoch,
    ) => ever(a ?? b, (state) => state.acceptedEpoch === epoch),
    '<S> had never written that promise to its disk': (id) =>
      ever(id, (state) => state.acceptedEpoch > (state.cells.acceptedEpoch ?? 0)),
    '<S> runs with forceSync=no': (id) => ever(id, ({ config }) => config?.forceSync === false),
    'A write of <S> had failed, after its disk (filled up|began to fail) at <T>': (id, how, time) =>
      some(
        id,
        time,
        (row) => row.data?.kind === (how === 'filled up' ? 'fill' : 'fail'),
        ({ i }) => of(id, (row) => row.i > i && row.data?.failed).length > 0,
      ),
    '<S> wrote snapshot <Z> at <T>, when it had not applied <Z>': (id, zxid, time, lacked) =>
      some(
        id,
        time,
        is('snapshotTaken', { zxid }),
        (_, after) => zxid >= lacked && !after.tree().includes(lacked),
      ),
    'The log of <S> has <Z>, but a restart replays only what follows the snapshot': (id, zxid) =>
      ever(id, (state) => state.log().includes(zxid) && !state.files().includes(zxid)),
    'A file of <S> had been damaged at <T>': (id, time) => some(id, time, (row) => row.data?.kind === 'flip'),
    'At <T>, <S> started from (?:no snapshot|snapshot <Z>) and <S> transactions? of its log': (
      time,
      id,
      snapshot,
      replayed,
    ) => some(id, time, is('diskLoaded', { snapshot: snapshot ?? null, replayed })),
    '<S> (.*), and never had it on disk': (id, text) =>
      got(
        id,
        text,
        (zxid, { i }) => !rows.some((row) => row.i <= i && row.after[id].durable().includes(zxid)),
      ),
    '<S> left a gap for <Z> in its log <WHEN>': (id, zxid, text) =>
      when(id, text, (after) => after.log().at(-1) > zxid && !after.log().includes(zxid)),
    'Leader <S>, which had (not )?applied <Z>, chose <SYNC> at <T> for the reported zxid <Z>': (
      id,
      not,
      zxid,
      packet,
      time,
      said,
    ) => sync(id, packet, time, said).some(({ after }) => after[id].tree().includes(zxid) === !not),
    'Leader <S> sent <SYNC> at <T> for the reported zxid <Z>, and no proposal of <Z> followed': (
      id,
      packet,
      time,
      said,
      zxid,
    ) => sync(id, packet, time, said).some(leavesOut(zxid)),
    'leader <S> had <Z>, and left it out when it sent <S> <SYNC> at <T>': (id, zxid, to, packet, time) =>
      sync(id, packet, time, undefined, to).some(
        (row) => row.after[id].tree().includes(zxid) && leavesOut(zxid)(row),
      ),
    '<S> (.*), but its log lacked it': (id, text) =>
      got(id, text, (zxid, { after }) => after[id].tree().includes(zxid) && !after[id].log().includes(zxid)),
    'The log of <S> had <Z>, but \\d+ did not apply it': (id, zxid) =>
      ever(id, (state) => state.isUp && state.log().includes(zxid) && !state.tree().includes(zxid)),
    '<Z> stayed in the log of <S>': (zxid, id) =>
      of(id, is('newLeaderAckSent')).some(({ after }) => after[id].log().includes(zxid)),
    '<Z> stayed in the snapshot that <S> had written at <T>': (zxid, id, time) =>
      some(id, time, is('snapshotTaken'), (_, after) => after.tree().includes(zxid)),
    '<S> dropped <Z> from its data, but not from its log, <WHEN>': (id, zxid, text) =>
      when(id, text, (after) => !after.tree().includes(zxid) && after.log().includes(zxid)),
    '<S> (got \\d.*|(?:applied|logged) [\\d.]+ (?:\\(.*\\) )?at [\\d.]+ s)': (id, text) => got(id, text),
    '<S> applied <Z> <WHEN>': (id, zxid, text) => when(id, text, (after) => after.tree().includes(zxid)),
    '<S> proposed <W> at <T>': (id, zxid, time) =>
      some(id, time, (row) => row.kind === 'proposed' && row.data.record.zxid === zxid),
    'At <T>, <S> changed its vote from <AS> to <AS>(?:, by the (epoch|zxid|server id))?': (
      time,
      id,
      a,
      e,
      z,
      b,
      f,
      y,
      by,
    ) =>
      some(
        id,
        time,
        is('voteChanged'),
        ({ data }) =>
          isVote(data.before, a, e, z) &&
          isVote(data.after, b, f, y) &&
          by === { peerEpoch: 'epoch', zxid: 'zxid', sid: 'server id' }[data.decidedBy],
      ),
    '<S> (?:got|read) (epoch|zxid) ([\\d.]+) (?:from its disk )?<WHEN>': (id, field, value, text) => {
      const key = field === 'zxid' ? 'zxid' : 'currentEpoch';
      return when(
        id,
        text,
        (after, before) => after[key] === value && (before[key] !== value || value === 0),
      );
    },

    ...electionChecks(rows),
  };
}

/** @param statements - The one of a false step begins with its rule. */
export function expectTrue(scenario, untilUs, statements) {
  const checks = checksOn(replay(scenario, untilUs));
  const facts = statements.map((text) =>
    text.replace(/^(?:[A-Z].* must |ZAB assumes ).*?, but |^Likewise, |^So /, ''),
  );
  expect(facts.filter((text) => !match(checks, text))).toEqual([]);
}
