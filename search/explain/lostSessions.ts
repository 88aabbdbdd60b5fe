/** Why clients of a recorded run lost their sessions. */
import { expiriesAfter, noExpiries } from '../../model/client/outcomes/expiries.ts';
import { noteRequests, type RequestEvent, requests } from '../../model/client/outcomes/requests.ts';
import { seenIn } from '../../sim/trace.ts';
import { Trace, type TraceRow } from '../../sim/index.ts';
import { isDisturbance } from './disturbances.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { narrateAll } from '../../scenarios/run/narration/narrate.ts';
import { beginRun } from '../../scenarios/run/run.ts';

export interface LostSession {
  readonly session: string;
  readonly atUs: number;
  readonly why: LossReason;
  /** Whether all servers were down at some time after its client was last heard. */
  readonly wereAllDown?: true;
  /** What happened on the way, in the order of the run. */
  readonly lines: readonly Line[];
}

export type LossReason =
  /** The test ended it. */
  | { readonly kind: 'expired' }
  /** Its client closed its connection, and did not come back. */
  | { readonly kind: 'left'; readonly sinceUs: number; readonly timeoutMs: number }
  /** Its client sent nothing. `tickedUs`: so far the test moved time ahead meanwhile. */
  | {
      readonly kind: 'silent';
      readonly sinceUs: number;
      readonly timeoutMs: number;
      readonly tickedUs: number;
    }
  /** Its client sent something, and the leader did not hear of it. */
  | {
      readonly kind: 'unheard';
      readonly leader: number;
      readonly server: number;
      readonly timeoutMs: number;
    };

interface Known {
  readonly server: number;
  readonly sentUs: number;
  readonly leftUs: number | null;
  readonly rows: readonly number[];
}

/** @returns In the order in which they were lost. */
export function lostSessions(story: Scenario): readonly LostSession[] {
  const resolved = resolveScenario(story);
  const run = beginRun(resolved, { isUnchecked: true });
  const trace = new Trace();
  run.world.trace = trace;
  run.advance(resolved.run.untilUs);
  const rows = [...trace.rows()];
  const recorded = story.recorded ?? [];
  const ticks = recorded.flatMap((input) => ('tick' in input ? [input] : []));
  // In recordings of earlier releases, `expire` closes the session as a client. Its last attempt counts, if that was answered.
  const closed = closedIn(rows);
  const attempts = new Map(
    recorded.flatMap((input) => ('expire' in input ? [[input.expire, input.t] as const] : [])),
  );
  const expired = [...attempts]
    .filter(([session]) => closed.has(session))
    .map(([session, atUs]): LostSession => ({ session, atUs, why: { kind: 'expired' }, lines: [] }));
  const losses = lossesIn(rows, (fromUs, untilUs) =>
    ticks.reduce((sum, { t, tick }) => (t >= fromUs && t <= untilUs ? sum + tick : sum), 0),
  );
  const chosen = new Set(losses.flatMap(({ shown }) => shown));
  const lines = new Map(
    [...narrateAll(resolved, rows)].filter(({ row }) => chosen.has(row)).map((line) => [line.row, line]),
  );
  const lost = losses.map(({ shown, ...loss }) => ({
    ...loss,
    lines: shown.flatMap((row) => lines.get(row) ?? []),
  }));
  return [...expired, ...lost].toSorted((a, b) => a.atUs - b.atUs);
}

/** @returns The sessions whose `closeSession` was answered. */
function closedIn(rows: readonly TraceRow[]): ReadonlySet<string | null> {
  const view = requests.init();
  const closed = new Set<string | null>();
  for (const row of rows) {
    noteRequests(view, seenIn(row));
    for (const event of view.latest)
      if (event.kind === 'session' && event.state === 'closed') closed.add(event.caller.session);
  }
  return closed;
}

type Loss = Omit<LostSession, 'lines'> & { readonly shown: readonly number[] };

function lossesIn(
  rows: readonly TraceRow[],
  tickedUs: (fromUs: number, untilUs: number) => number,
): readonly Loss[] {
  const view = requests.init();
  const clients = new Map<string, Known>();
  const troubles: TraceRow[] = [];
  /** What was known of the client when a leader decided, by row. */
  const decisions = new Map<number, Known | undefined>();
  const losses: Loss[] = [];
  let expiries = noExpiries;
  const running = new Set<number>();
  let allDownUs = -1;
  for (const row of rows) {
    if (row.kind === 'diskLoaded') running.add(row.node);
    if (['kill', 'powerOff', 'exit'].includes(row.kind) && running.delete(row.node) && running.size === 0)
      allDownUs = row.t;
    noteRequests(view, seenIn(row));
    for (const event of view.latest) noteClient(clients, event, row);
    if (isDisturbance(row) && row.kind !== 'clockChange') troubles.push(row);
    if (row.kind === 'sessionExpired')
      decisions.set(row.i, clients.get((row.data as { session: string }).session));
    expiries = expiriesAfter(expiries, seenIn(row));
    for (const { session, timeoutMs, server: leader, row: decided, isForced } of expiries.ended) {
      const known = decisions.get(decided);
      if (known === undefined) continue;
      if (isForced) {
        losses.push({ session, atUs: row.t, why: { kind: 'expired' }, shown: [] });
        continue;
      }
      const { server, sentUs, leftUs } = known;
      const decidedUs = (rows[decided] as TraceRow).t;
      const why = ((): LossReason => {
        if (leftUs !== null) return { kind: 'left', sinceUs: leftUs, timeoutMs };
        if (decidedUs - sentUs < timeoutMs * 1_000) return { kind: 'unheard', leader, server, timeoutMs };
        return { kind: 'silent', sinceUs: sentUs, timeoutMs, tickedUs: tickedUs(sentUs, decidedUs) };
      })();
      const recent = troubles
        .filter(({ t }) => t >= Math.min(decidedUs - 2_000 * timeoutMs, sentUs))
        .map(({ i }) => i);
      const shown = [...new Set([...known.rows, ...recent, decided, row.i])].toSorted((a, b) => a - b);
      losses.push({ session, atUs: row.t, why, shown, ...(allDownUs >= sentUs && { wereAllDown: true }) });
    }
  }
  return losses;
}

/** Keeps what the client of each session did last. */
function noteClient(clients: Map<string, Known>, event: RequestEvent, { i, t, kind }: TraceRow): void {
  const { session, server, claimedZxid } = event.caller;
  if (session === null || claimedZxid === null) return;
  const known = clients.get(session);
  if (event.kind === 'session' && event.state === 'connected')
    clients.set(session, { server, sentUs: t, leftUs: null, rows: [i] });
  else if (known === undefined) return;
  else if (event.kind === 'asked') clients.set(session, { ...known, sentUs: t, leftUs: null });
  else if (event.kind === 'session')
    clients.set(
      session,
      kind === 'command' ? { ...known, leftUs: t } : { ...known, rows: [...known.rows, i] },
    );
}
