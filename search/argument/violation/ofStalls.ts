/** A missed deadline is often only the effect of a step that has never been taken: a commit, or the change to a new configuration. */
import { isReconfig } from '../terms.ts';
import { failedWrite } from './ofDecisions.ts';
import { acksOf, unacknowledgedBy } from './ofTransactions.ts';
import { messageIn } from './packets.ts';
import { clue, type Finder, frameOf, lastRowOf } from './scene.ts';

/** A proposal that is younger may only be under way. */
const STALLED_US = 1_000_000;

/** An ACK whose packet names another transaction than the one that its sender has just acknowledged. */
export const misnamedAck: Finder = ({ past, rows }) => {
  for (const row of past.all('ackSent')) {
    const next = rows[row.i + 1];
    const sent = next?.kind === 'send' && next.event === row.event ? messageIn(next) : null;
    if (sent?.type === 'ack' && sent.zxid !== row.data.zxid)
      return [{ ...clue('misnamedAck', { row, named: sent.zxid }, row), blames: row.node }];
  }
  return [];
};

/** The oldest proposal that the leader has left uncommitted. All later ones wait for it. */
export const stalledProposal: Finder = (scene) => {
  const { past, rows } = scene;
  const term = past.all('leaderEstablished').at(-1);
  if (term === undefined || !frameOf(scene, term.node)?.memory) return [];
  if (past.last('stateChanged', term.node, lastRowOf(scene), ({ i }) => i > term.i)) return [];
  const ofTerm = ({ node, i }: { readonly node: number; readonly i: number }) =>
    node === term.node && i > term.i;
  const committed = new Set(
    past
      .all('committed')
      .filter(ofTerm)
      .map(({ data }) => data.zxid),
  );
  const row = past
    .all('proposed')
    .find((proposed) => ofTerm(proposed) && !committed.has(proposed.data.record.zxid));
  if (row === undefined || (rows.at(-1)?.t ?? 0) - row.t < STALLED_US) return [];
  const { zxid } = row.data.record;
  return [
    { ...clue('stalled', { row }, row), blames: row.node },
    ...misnamedAck(scene),
    ...acksOf(scene, row.node, zxid),
    ...failedWrite({ ...scene, server: row.node }),
    ...unacknowledgedBy(scene, row.node, zxid),
  ];
};

/** A reconfig that a server has applied, although it still uses an older configuration. */
export const unactivated: Finder = (scene) => {
  const { past, server } = scene;
  const version = frameOf(scene, server)?.memory?.voters.version;
  const row = past.last('applied', server, lastRowOf(scene), ({ data }) => isReconfig(data.record));
  return row && version !== undefined && version < row.data.zxid
    ? [clue('unactivated', { row, version }, row)]
    : [];
};
