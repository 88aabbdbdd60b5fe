/** Servers that came back without their data, and what the ensemble has lost by that. */
import { zxidAsPair } from '../../../model/zxid.ts';
import { areJoined } from './evidence.ts';
import type { LogEvent } from './logEvent.ts';
import { CLOCK_MS, type Reign } from './reigns.ts';
import { epochOfZxid, type Stint } from './roles.ts';
import type { LogServer } from './servers.ts';
import { clockOf, type Statement, stated } from './statement.ts';
import { logText } from './texts.ts';
import type { Timeline } from './timeline.ts';

interface Emptied {
  readonly server: LogServer;
  /** The line with its last zxid before, and the one with 0. */
  readonly had: LogEvent;
  readonly has: LogEvent;
}

/** Of a server that has no volume, each restart is one. */
const LOOKED_AT_MAX = 20;

/** Its zxid is that of a transaction, and not the beginning of an epoch. */
const showsTransaction = ({ kind, zxid = 0 }: LogEvent): boolean =>
  ['election', 'transaction', 'written', 'loaded', 'synchronizes'].includes(kind) && zxid % 4_294_967_296 > 0;

function emptiedOf(server: LogServer): readonly Emptied[] {
  const all: Emptied[] = [];
  let had: LogEvent | null = null;
  for (const event of server.events) {
    if (event.kind !== 'synchronizes' && showsTransaction(event)) had = event;
    else if (had !== null && event.zxid === 0 && (event.kind === 'election' || event.kind === 'loaded')) {
      all.push({ server, had, has: event });
      had = null;
    }
  }
  return all.slice(-LOOKED_AT_MAX);
}

/** @returns Losses of data, and servers that were emptied without one. */
export function lossesOf(timeline: Timeline): Readonly<Record<'losses' | 'emptied', readonly Statement[]>> {
  const clock = clockOf(timeline);
  const emptied = timeline.servers.flatMap(emptiedOf);
  const advice = logText('emptied.advice');
  const saidAs = (id: 'allLost' | 'emptied', { server, had, has }: Emptied): Statement =>
    stated('shown', [had, has], logText(id, { server, at: clock(has.at) }), { advice });
  const ofEnsemble = timeline.reigns
    .flatMap((reign) => helperOf(reign, emptied) ?? [])
    .slice(-LOOKED_AT_MAX)
    .flatMap((helper) => lossUnder(helper, timeline) ?? []);
  const isAlone = ({ server }: Emptied): boolean => server.events.some(({ kind }) => kind === 'standalone');
  const losses = [...emptied.filter(isAlone).map((one) => saidAs('allLost', one)), ...ofEnsemble];
  const others =
    losses.length > 0
      ? []
      : timeline.servers.flatMap((one) => emptied.findLast(({ server }) => server === one) ?? []);
  return { losses, emptied: others.map((one) => saidAs('emptied', one)) };
}

interface Helper {
  readonly reign: Reign;
  readonly id: number | null;
  readonly line: LogEvent;
  /** Its log shows that it had data. A server that is new to an ensemble is empty, too. */
  readonly wasMember?: boolean;
}

const electionBefore = (stint: Stint | null) => stint?.before?.events.find(({ kind }) => kind === 'election');

/** @returns The line with the zxid that a leader had in its election. */
const candidacyOf = ({ id, own, learners }: Reign): LogEvent | undefined =>
  electionBefore(own) ??
  learners[0]?.before?.events.findLast(({ kind, leader }) => kind === 'vote' && leader === id);

/** @returns A server without data in the quorum that has elected this leader. Its log need not show what it had before. */
function helperOf(reign: Reign, emptied: readonly Emptied[]): Helper | null {
  const { own, learners, from } = reign;
  const candidacy = candidacyOf(reign);
  if (from === null || candidacy === undefined) return null;
  for (const stint of [...(own === null ? [] : [own]), ...learners]) {
    const [{ server, isJoiner, served, begin }, line] = [stint, electionBefore(stint)];
    if (isJoiner || line?.zxid !== 0 || line.at >= from) continue;
    // A server that had its role before this leader stood has voted in an earlier election, and may have got data since.
    if (begin === null || begin.at < candidacy.at - CLOCK_MS) continue;
    const wasMember = emptied.some((one) => one.server === server && one.has.at <= line.at);
    if (wasMember || areJoined(server.events, line, served)) return { reign, id: server.id, line, wasMember };
  }
  // The leader's log alone shows it, if that server was its only follower.
  const [first, other] = own?.events.filter(({ kind, at }) => kind === 'synchronizes' && at <= from) ?? [];
  return first?.zxid === 0 && other === undefined && (electionBefore(own)?.zxid ?? 0) > 0
    ? { reign, id: first.peer ?? null, line: first }
    : null;
}

function lossUnder(helper: Helper, timeline: Timeline): Statement | null {
  const { id, own, learners, knownAt, to } = helper.reign;
  const candidacy = candidacyOf(helper.reign);
  const zxid = candidacy?.zxid ?? Number.NaN;
  // Where lines are missing, the epoch of another learner may be that of a later term of the same leader.
  const epoch = (own ?? learners[0])?.epoch;
  const sinceAt = timeline.reigns.findLast((one) => one.knownAt < knownAt)?.from ?? timeline.fromAt;
  const members = [id, ...learners.map(({ server }) => server.id)];
  // An empty leader may be the first of a new ensemble: then only what was on a disk counts.
  const isOfMember = (one: LogEvent) => members.includes(one.id) && (zxid > 0 || one.kind === 'loaded');
  const [latest] = timeline.events
    .between(sinceAt, to ?? Number.POSITIVE_INFINITY)
    .filter(
      (one) =>
        showsTransaction(one) &&
        (helper.wasMember === true || isOfMember(one)) &&
        (one.zxid ?? 0) > zxid &&
        (one.at < knownAt - 1_000 || (epochOfZxid(one.zxid) ?? 0) < (epoch ?? 0)),
    )
    .toSorted((a, b) => (b.zxid ?? 0) - (a.zxid ?? 0));
  if (latest?.zxid === undefined) return null;
  const isCounted = epochOfZxid(latest.zxid) === epochOfZxid(zxid);
  const said = logText('lost', {
    empty: helper.id,
    leader: id,
    at: zxidAsPair(zxid),
    upTo: zxidAsPair(latest.zxid),
    transactions: isCounted ? latest.zxid - zxid : null,
    isAtLeast: latest.kind === 'transaction' || latest.kind === 'written',
  });
  return stated('inferred', [helper.line, candidacy, latest], said, { advice: logText('lost.advice') });
}
