/** Plays a run, and keeps the last attempt of each kind that has failed. A success removes it. */
import { faultsOf } from '../../../sim/faults/inForce.ts';
import { type ProcessId, Trace, type TraceRow } from '../../../sim/index.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { beginNarration, copyNarration, narrate } from '../narration/narrate.ts';
import type { ZabRun } from '../runWith.ts';
import { serverAt } from '../serverFacts.ts';
import { kernelOf, obstaclesIn, obstaclesOn, type Reason, type Way } from './obstacles.ts';

/** A longer run is not played again. Its servers and connections still show what hinders them at its end. */
export const REPLAYED_EVENTS_MAX = 500_000;
/** A usual election is much shorter. */
export const LONG_US = 5_000_000;
const ROWS_KEPT = 4_000;

/** Nearly all rows of a long run are of these kinds. No attempt, and no other line of a narration, depends on them. */
const ROUTINE = new Set(['send', 'deliver', 'post', 'handOver', 'timerSet', 'timerFire', 'timerCancel']);

/** Rows with which a server ends an attempt to start, lead or follow. The first of an attempt has its reason. */
const ENDS =
  /^(?:startRefused|exit|steppedDown|leaderLost|epochRefused|learnerAhead|learnerDropped|logUnreadable)$/;
/** These only report what the other side has done. */
const ECHOES = ['closed', 'reset', 'leaderEnds', 'rendezvousTimeout'];
/** With these a role that has served comes to its end: that begins a wait, and is no attempt to end one. */
const LOSSES = ['timeout', 'readTimeout', 'notSufficientFollowers', 'reconfigured'];

export class Attempts {
  readonly run: ZabRun;
  private narration: ReturnType<typeof beginNarration>;
  /** By server, and then by attempt: `role`, `exit`, `bind PORT`, `vote PEER`, or `PORT PEER` for a dial. */
  private readonly failed = new Map<ProcessId, Map<string, readonly Reason[]>>();
  /** Dials in progress, by connection. */
  private readonly dials = new Map<number, Way>();
  private readonly stages = new Map<ProcessId, 'trying' | 'serving' | 'ended'>();

  /** When a leader has last committed, or has proposed with nothing else outstanding. */
  private readonly movedUs = new Map<ProcessId, number>();

  constructor(scenario: ResolvedScenario, run: ZabRun) {
    this.run = run;
    this.narration = beginNarration(scenario);
    for (const id of run.world.servers) this.failed.set(id, new Map());
  }

  fork(): Attempts {
    const fork = new Attempts(this.narration.scenario, this.run.fork());
    fork.narration = copyNarration(this.narration);
    for (const [server, own] of this.failed) fork.failed.set(server, new Map(own));
    for (const [connection, way] of this.dials) fork.dials.set(connection, way);
    for (const [server, stage] of this.stages) fork.stages.set(server, stage);
    for (const [leader, atUs] of this.movedUs) fork.movedUs.set(leader, atUs);
    return fork;
  }

  last(server: ProcessId, attempt: string): readonly Reason[] {
    const now = faultsOf(kernelOf(this.run.world), server).map(({ on }) => on.kind);
    const isMended = (one: Reason) =>
      'line' in one
        ? this.ofAddress(server).length === 0
        : !one.faults.some(({ on }) => now.includes(on.kind));
    return (this.failed.get(server)?.get(attempt) ?? []).map((one) =>
      !('peer' in one) && one.faults.length > 0 && isMended(one) ? { ...one, isMended: true } : one,
    );
  }

  /** Whether a leader has waited long for a commit, even if nothing seems to hinder it. */
  isStalled(server: ProcessId, atUs: number): boolean {
    return this.outstanding(server) > 0 && atUs - (this.movedUs.get(server) ?? atUs) >= LONG_US;
  }

  private outstanding(server: ProcessId): number {
    const role = serverAt(this.run.world, server)?.role;
    return role?.kind === 'leading' ? role.proposals.outstanding.length : 0;
  }

  private ofAddress(server: ProcessId): Reason['faults'] {
    return faultsOf(kernelOf(this.run.world), server).filter(({ on }) => /name|address/.test(on.kind));
  }

  play(untilUs: number, lastRow = Number.POSITIVE_INFINITY): this {
    const { world } = this.run;
    while (world.rowCount <= lastRow && this.step(untilUs));
    return this;
  }

  /** As `step` of its run. @param kept - Gets the rows of that step, except the routine ones. */
  step(untilUs: number, kept?: TraceRow[]): boolean {
    const { world } = this.run;
    const first = world.rowCount;
    if (world.trace === null || world.trace.length > ROWS_KEPT) world.trace = new Trace(first);
    const { trace } = world;
    const hasStepped = this.run.step(untilUs);
    for (let index = first; index < world.rowCount; index++) {
      if (ROUTINE.has(trace.kindOf(index))) continue;
      const row = trace.row(index) as TraceRow;
      this.note(row);
      kept?.push(row);
    }
    return hasStepped;
  }

  private note(row: TraceRow): void {
    const { kind, node, data } = row;
    const { world } = this.run;
    const line = narrate(this.narration, row);
    const own = this.failed.get(node);
    if (own === undefined) return;
    if (kind === 'committed' || (kind === 'proposed' && this.outstanding(node) === 1))
      this.movedUs.set(node, row.t);
    if (kind === 'open' || kind === 'connected' || kind === 'refused') return this.noteDial(row, own);
    const { reason = '', from, learner: server = node, phase, what, port, address } = (data ?? {}) as Fields;
    if (kind === 'start' || kind === 'kill' || kind === 'powerOff') own.clear();
    if (phase === 'broadcast') for (const key of own.keys()) if (/role|quorum/.test(key)) own.delete(key);
    if (kind === 'start' || kind === 'phaseChanged')
      this.stages.set(node, phase === 'broadcast' ? 'serving' : 'trying');
    if (kind === 'voteRecorded') own.delete(`vote ${from}`);
    if (line === null) return;
    const decided: Reason = { kind: 'decided', server, line, faults: [] };
    if (kind === 'notificationIgnored' && reason === 'notAVoter') own.set(`vote ${from}`, [decided]);
    if (kind === 'bindFailed' || kind === 'portBound') {
      const faults = this.ofAddress(node);
      const before = own.get(`bind ${port}`)?.[0]?.faults ?? [];
      own.set(
        `bind ${port}`,
        address === 'good' ? [] : [{ ...decided, faults: faults.length > 0 ? faults : before }],
      );
    }
    const isTooLarge = kind === 'limitExceeded' && (what === 'proposal' || what === 'log');
    if (!(ENDS.test(kind) || isTooLarge) || ECHOES.includes(reason)) return;
    const hasExited = kind === 'exit' || kind === 'startRefused';
    if (hasExited && !own.has('exit'))
      own.set('exit', [...(reason === 'portNotBound' ? this.last(node, 'bind election') : []), decided]);
    // A leader may drop a learner long after that has left.
    if (!world.isUp(server) || (server !== node && serverAt(world, server)?.role.kind === 'looking')) return;
    const stage = this.stages.get(server);
    this.stages.set(server, 'ended');
    if (stage === 'ended' || (stage === 'serving' && LOSSES.includes(reason))) return;
    const disks = obstaclesIn(world, server, 'roleEnds').filter((one) => one.kind.startsWith('disk'));
    this.failed.get(server)?.set('role', [decided, ...disks]);
  }

  private noteDial({ kind, node: server, peer, data }: TraceRow, own: Map<string, readonly Reason[]>): void {
    const { world } = this.run;
    const { connection = 0, port = '', reason } = data as Fields;
    const way = this.dials.get(connection) ?? { server, peer, port };
    const attempt = `${way.port} ${peer}`;
    if (kind === 'open') this.dials.set(connection, way);
    else this.dials.delete(connection);
    const [met] = obstaclesOn(world, way, null);
    if (kind === 'connected') own.delete(attempt);
    else if (reason === 'refused' ? met?.kind !== 'rejected' : !world.isUp(peer))
      own.set(attempt, [{ ...way, kind: 'notListening', faults: [] }]);
    else if (met !== undefined) own.set(attempt, [met]);
  }
}

type Fields = Partial<
  Record<'reason' | 'phase' | 'port' | 'what' | 'address', string> &
    Record<'from' | 'learner' | 'connection', number>
>;
