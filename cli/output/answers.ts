/** The first rows of the summary of a run: who leads and why, and what became of the writes. */
import { byResult } from '../../scenarios/run/propertyResults.ts';
import type { RunResult } from '../../scenarios/run/runResult.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { list } from '../../scenarios/text/format.ts';
import type { Requests } from '../../model/client/outcomes/requests.ts';
import { isQuorumOf, isVoter, zxidAsPair } from '../../model/index.ts';
import { hasPendingQuorum, pendingOf } from '../../model/server/roles/reconfigState.ts';
import { isStoppedByDamage } from '../../model/server/database/damage.ts';
import { UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import type { AnsweredWrite } from '../../scenarios/run/answeredWrites.ts';
import { lostWrite } from '../../scenarios/run/harm/lostWrite.ts';
import { valueText } from '../../search/damage/harmWords.ts';
import type { Elections } from '../../scenarios/run/narration/elections.ts';
import { readsThePast } from '../../scenarios/run/run.ts';
import { serverAt } from '../../scenarios/run/serverFacts.ts';
import { countIn } from '../../scenarios/run/narration/counts.ts';
import { runningAt } from '../../scenarios/run/outages/service.ts';
import {
  lostWritesIn,
  type Unanswered,
  type WriteCounter,
  type WriteFates,
} from '../../scenarios/run/writeFates.ts';
import { EVENTS_MAX } from '../../search/damage/mistake.ts';
import type { PreparedRun } from '../stories/prepareRun.ts';
import type { Context } from '../terminal/context.ts';
import { oneLine } from '../terminal/oneLine.ts';
import { type Paint, paintServer } from '../terminal/paint.ts';
import { UNBROKEN_SPACE } from '../terminal/width.ts';
import { answerMessage } from './answerTexts.ts';
import { runMessage } from './runTexts.ts';

const GAP = '  ';
const PATHS_MAX = 3;

const isStalled = ({ outages }: RunResult): boolean => outages.at(-1)?.untilUs === null;

export function leaderTexts(
  result: RunResult,
  run: ZabRun,
  elections: Elections,
  context: Context,
  paint: Paint,
): readonly string[] {
  const { servers } = result;
  const singles = servers.flatMap(({ id, mode }) => (mode === 'standalone' ? [id] : []));
  if (singles.length > 0) return [context.text(runMessage('run.standalone', { servers: singles }))];
  const acting = servers.flatMap(({ id, mode }) => (mode === 'leader' ? [id] : []));
  const isOnlyElected = result.leader !== null && !acting.includes(result.leader);
  // A server that is only elected does not stand before one through which writes succeed.
  const leader = isOnlyElected ? (leaderOf(result) ?? result.leader) : result.leader;
  if (leader === null)
    return [context.text(answerMessage('leader.none', { why: context.text(noLeader(run, acting)) }))];
  const name = context.text(runMessage('run.leaderIs', { server: leader }));
  const epoch = acting.includes(leader)
    ? result.elections.findLast((election) => election.leader === leader)?.epoch
    : undefined;
  const text = context.text(
    epoch === undefined ? runMessage('run.notEstablished') : runMessage('run.epoch', { epoch }),
  );
  const election = epoch === undefined ? null : elections.of(leader);
  const why = election === null ? '' : context.text(answerMessage('leader.elected', election));
  const others = acting.filter((id) => id !== leader);
  const notes = [
    ...(epoch !== undefined && isStalled(result) ? [answerMessage('leader.stalled')] : []),
    ...(others.length === 0 ? [] : [runMessage('run.otherLeaders', { servers: others })]),
  ];
  return [
    paint.bold(paintServer(paint, leader, name)) + context.text({ id: 'text.aside', params: { text } }) + why,
    ...notes.map((note) => paint.yellow(context.text(note))),
  ];
}

/** @returns The server through which a write can succeed at the end; of several, the last to be established. */
function leaderOf(result: RunResult): number | undefined {
  const { servers, elections } = result;
  if (isStalled(result)) return undefined;
  const leads = (server: number): boolean =>
    servers.some(({ id, mode }) => id === server && mode === 'leader');
  const singles = servers.filter(({ mode }) => mode === 'standalone');
  return (
    elections.findLast(({ leader }) => leads(leader))?.leader ??
    (singles.length === 1 ? singles[0]?.id : undefined)
  );
}

/** Only counts: the row `waiting` has the reasons. */
function noLeader({ world }: ZabRun, acting: readonly number[]) {
  const able = world.servers
    .flatMap((id) => runningAt(world, id) ?? [])
    .filter((one) => isVoter(one.config.quorum, one.id) && !one.isUntrusted && !isStoppedByDamage(one));
  const [first] = able;
  if (first === undefined) return answerMessage('leader.noVoter');
  const [{ quorum }, pending] = [first.config, pendingOf(first)?.quorum ?? null];
  const ids = able.map(({ id }) => id);
  const measure = countIn([quorum, pending], ids);
  return able.some((one) => isQuorumOf(one, ids) && hasPendingQuorum(one, ids))
    ? acting.length > 0
      ? runMessage('run.leadsAlone', { servers: acting })
      : answerMessage('leader.unfollowed', { measure })
    : answerMessage('leader.tooFew', { servers: ids.filter((id) => isVoter(quorum, id)), measure });
}

/** Whether each server serves in its role, so that its state says nothing new. */
export const allServe = ({ servers }: RunResult): boolean =>
  servers.every(({ mode, paused }) => !paused && mode !== null && mode !== 'looking');

export function serversText({ servers }: RunResult, context: Context, paint: Paint): string {
  return servers
    .map(({ id: server, state, mode, paused }) => {
      const shown = mode === 'standalone' ? mode : (state ?? context.text(runMessage('run.down')));
      const isIdle = (state === 'FOLLOWING' || state === 'OBSERVING') && mode === 'looking';
      const id = paused ? 'run.paused' : isIdle ? 'run.notServing' : null;
      const text = id === null ? null : context.text(runMessage(id));
      const aside = text === null ? '' : context.text({ id: 'text.aside', params: { text } });
      return `${paintServer(paint, server, String(server))}${UNBROKEN_SPACE}${state === null ? paint.dim(shown) : shown}${aside}`;
    })
    .join(GAP);
}

/** The last zxid that each server has applied, grouped by zxid. */
export function zxidTexts({ servers }: RunResult, context: Context): readonly string[] {
  const up = servers.filter(({ lastProcessedZxid }) => lastProcessedZxid !== null);
  const zxids = [...new Set(up.map(({ lastProcessedZxid }) => lastProcessedZxid ?? 0))].sort((a, b) => b - a);
  if (zxids.every((zxid) => zxid === 0)) return [];
  const groups = zxids.map((zxid) => ({
    zxid: zxidAsPair(zxid),
    servers: up.filter(({ lastProcessedZxid }) => lastProcessedZxid === zxid).map(({ id }) => id),
  }));
  return [context.text(runMessage('run.zxids', { groups }))];
}

export interface Writes extends WriteFates {
  /** The server that leads at the end, if writes can succeed. */
  readonly leader: number | null;
  /** Null if that is not known. */
  readonly lost: readonly AnsweredWrite[] | null;
}

/** The properties find each loss unless a disk has gone back. Otherwise the run is played again, to look for each answered write. */
export function writesOf(
  counter: WriteCounter,
  view: Requests,
  { resolved, begin }: PreparedRun,
  run: ZabRun,
  result: RunResult,
): Writes {
  const leader = leaderOf(result) ?? null;
  const tree = serverAt(run.world.states(), leader ?? 0)?.database.tree ?? null;
  const fates = counter.fates(view, tree);
  const isDoubtful = byResult(result.properties).violated.length > 0 || readsThePast(resolved.run);
  const canLook = fates.answered > 0 && result.events <= EVENTS_MAX;
  const lost = isDoubtful
    ? canLook
      ? lostWritesIn(begin({ ...UNWATCHED, properties: [lostWrite] }), result.endedAtUs, leader)
      : null
    : [];
  return { ...fates, leader, lost: leader === null && lost?.length === 0 ? null : lost };
}

export function writeTexts(writes: Writes, context: Context, paint: Paint): readonly string[] {
  const { answered, refused, unanswered, unsent, leader, lost } = writes;
  if (answered + refused + unanswered.length + unsent === 0) return [];
  const named = (all: readonly Pick<Unanswered, 'path' | 'data'>[]): string => {
    const paths = [
      ...new Set(
        all.flatMap(({ path, data }) => (data === undefined ? (path ?? []) : `${path} = ${valueText(data)}`)),
      ),
    ].map(oneLine);
    const [first] = paths;
    if (first === undefined) return '';
    return paths.length <= PATHS_MAX
      ? list(paths, context.language)
      : context.text(answerMessage('writes.more', { first, more: paths.length - 1 }));
  };
  const [has, lacks] = [true, false].map((one) => named(unanswered.filter(({ isThere }) => isThere === one)));
  const text = context.text(
    answerMessage('writes.fate', { leader: leader ?? 0, has: has ?? '', lacks: lacks ?? '' }),
  );
  const fate = has === '' && lacks === '' ? '' : context.text({ id: 'text.aside', params: { text } });
  const parts = [
    lost === null || lost.length === 0
      ? context.text(answerMessage('writes.answered', { writes: answered, isKept: lost !== null }))
      : paint.red(
          context.text(
            answerMessage('writes.lost', {
              answered,
              lost: lost.length,
              paths: named(lost.map(({ path }) => ({ path }))),
            }),
          ),
        ),
    ...(refused === 0 ? [] : [context.text(answerMessage('writes.refused', { writes: refused }))]),
    ...(unanswered.length === 0
      ? []
      : [context.text(answerMessage('writes.unanswered', { writes: unanswered.length })) + fate]),
    ...(unsent === 0 ? [] : [context.text(answerMessage('writes.unsent', { writes: unsent }))]),
  ];
  return [context.text(answerMessage('text.clauses', { parts }))];
}

/** @returns The field `writes` of `--json`. */
export const writesDocument = ({ answered, refused, unanswered, unsent, lost }: Writes): object => ({
  answered,
  lost: answered === 0 ? 0 : (lost?.length ?? null),
  refused,
  noReply: unanswered.length,
  notSent: unsent,
});
