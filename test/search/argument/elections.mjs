/** Checks each value that is stated of an election against a plain replay. */
import { idsOf, is, questionsOn, valueOf } from './plainReplay.mjs';

export function electionChecks(rows) {
  const { of, at, some, sync } = questionsOn(rows);
  /** The election that the statements are about. */
  let won;
  const ownVote = (id) => of(id, (row) => row.kind === 'roundStarted' && row.i < won.i).at(-1).data.vote;
  return {
    '<S> won the election at <T> with (?:its own vote alone|the votes of <IDS>)': (id, time, ids) => {
      [won] = at(id, time, is('stateChanged', { to: 'LEADING' }));
      const votesFor = (one) =>
        of(one, (row) => row.i <= won.i && (row.data?.after ?? row.data?.vote)?.leader === id);
      const named = idsOf(String(ids ?? id));
      return (
        won.data.voters.every((one) => named.includes(one)) && named.every((one) => votesFor(one).length > 0)
      );
    },
    'Against <IDS>, .*the (epoch|zxid|server id) decided: (?:epoch )?(\\S+) > (?:epoch )?(.*\\d)': (
      ids,
      by,
      own,
      theirs,
    ) => {
      const keys = ['peerEpoch', 'zxid', 'leader'];
      const key = keys[['epoch', 'zxid', 'server id'].indexOf(by)];
      const [winner, ...others] = [won.node, ...idsOf(String(ids))].map(ownVote);
      const isFirstDifference = (vote) => keys.find((one) => vote[one] !== winner[one]) === key;
      const values =
        typeof theirs === 'number' ? others.map(() => theirs) : theirs.split(/, | and /).map(valueOf);
      return (
        winner[key] === own &&
        others.every(isFirstDifference) &&
        values.length === others.length &&
        values.every((value, place) => own > value && others[place][key] === value)
      );
    },
    'At <T>, a reconfig made <S> the leader without an election': (time, id) =>
      some(id, time, is('stateChanged', { to: 'LEADING' })),
    'With weight 0, <IDS> could not be elected': (ids) =>
      idsOf(String(ids)).every((id) =>
        JSON.stringify(won.after[won.node].config.quorum).includes(`"sid":${id},"weight":0`),
      ),
    '<Z> is not a transaction: it marks the start of epoch <S>': (zxid, epoch) => zxid === epoch * 2 ** 32,
    '<W> changes no znode, but counts like a write': (zxid) =>
      rows.some((row) => is('applied', { zxid })(row) && row.data.record.txn.type !== 'set'),
    '<S> got an empty DIFF from leader <S> at <T>, which left it at <Z>': (id, leader, time, zxid) =>
      sync(leader, 'a DIFF', time, zxid, id).some(({ data }) => data.committed === 0),
  };
}
