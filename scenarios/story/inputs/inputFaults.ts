/** Turns what comes from outside into faults of the kernel. While an ensemble serves and when its recording is replayed, this code is the same. */
import { passwordOf, type RelayCommand } from '../../../model/index.ts';
import { FRAME_BYTES_MAX } from '../../../model/configuration/processSettings.ts';
import type { Fault, ProcessId } from '../../../sim/index.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import type { Scenario } from '../authored/scenario.ts';
import { changeOf } from '../resolve/resolveService.ts';
import { afterStart, reconfigRequestOf } from '../resolve/resolveMembership.ts';
import { resolveSteps } from '../resolve/resolveSteps.ts';
import { type Cast, clientProcess } from '../resolve/servers.ts';
import { readIntervention } from '../intervention/readIntervention.ts';
import type { LiveInput } from './liveInput.ts';
import { WireConnection } from './wireConnection.ts';

/** `afterUs`: 0 for what happens at once; a fault that ends by itself has an end after some time. */
export interface LiveFault {
  readonly fault: Fault;
  readonly afterUs: number;
}

/** The process that carries the connections of programs outside. It comes after the clients of the story. */
export const relayOf = (cast: Cast): ProcessId => clientProcess(cast, cast.clients + 1);

export class InputFaults {
  private cast: Cast;
  /** How many were valid. */
  private verbs = 0;
  private readonly connections = new Map<number, WireConnection>();
  /** By name: `letGo` is valid only beside its `hold`, and `heal` does more beside an `isolate`. */
  private readonly holds = new Map<string | undefined, AuthoredStep>();

  private readonly frameBytesMax: number;
  private readonly superDigest: string | undefined;

  /** @param superDigest - The digest for which `SUPERUSER_OF_FILE` stands. */
  constructor(cast: Cast, { ensemble }: Pick<Scenario, 'ensemble'>, superDigest?: string) {
    this.superDigest = superDigest;
    this.cast = { ...cast, isServing: true };
    this.frameBytesMax = ensemble.juteMaxBuffer ?? FRAME_BYTES_MAX;
  }

  /**
   * @returns An input from outside as it is kept and applied: without passwords. Null: its bytes complete no frame.
   * @throws MalformedFrame where the connection must end.
   */
  admit(input: LiveInput): LiveInput | null {
    if (input.kind !== 'bytes') return input;
    const bytes = this.wireOf(input.connection).admit(input.bytes, this.superDigest);
    return bytes.length === 0 ? null : { ...input, bytes };
  }

  get hasClients(): boolean {
    return this.cast.clients > 0;
  }

  /**
   * @param nowUs - Virtual time.
   * @throws ScenarioError where an intervention is not valid, or the ensemble has no such server.
   * @throws MalformedFrame where the connection must end.
   */
  of(input: LiveInput, nowUs: number): readonly LiveFault[] {
    switch (input.kind) {
      case 'bytes': {
        const { connection, server, bytes } = input;
        const messages = this.wireOf(connection).receive(bytes);
        return messages.map((message) => this.relay(connection, server, message));
      }
      case 'closed':
        this.forget(input.connection);
        return [this.relay(input.connection, this.cast.servers[0] ?? 0, 'close')];
      case 'do':
        return this.intervene(readIntervention(`0s ${input.text}`));
      case 'expire':
        return this.expire(input);
      case 'tick':
        return [];
      case 'clocks':
        return this.cast.servers.map((process) => ({
          fault: { kind: 'clock', process, jumpUs: input.us - nowUs },
          afterUs: 0,
        }));
    }
  }

  /** @returns What turns answers into bytes for a connection; undefined once it is forgotten. */
  connection(connection: number): WireConnection | undefined {
    return this.connections.get(connection);
  }

  forget(connection: number): void {
    this.connections.delete(connection);
  }

  private wireOf(connection: number): WireConnection {
    const wire = this.connections.get(connection) ?? new WireConnection(this.frameBytesMax);
    this.connections.set(connection, wire);
    return wire;
  }

  private intervene(step: AuthoredStep): readonly LiveFault[] {
    // Without a client of a story, the leader makes the change itself.
    if (
      !this.hasClients &&
      step.on === undefined &&
      ('create' in step || 'set' in step || 'delete' in step)
    ) {
      const command = { do: 'change', request: changeOf(step, []) };
      return [{ fault: { kind: 'command', process: 'leader', command }, afterUs: 0 }];
    }
    if (!this.hasClients && step.on === undefined && 'reconfig' in step) {
      const command = { do: 'change', request: { ...reconfigRequestOf(step.reconfig, this.cast, []) } };
      return [{ fault: { kind: 'command', process: 'leader', command }, afterUs: 0 }];
    }
    const { firstEdition } = this.cast;
    // Steps of the story count up from 0.
    if (firstEdition !== null && 'members' in step)
      this.cast = { ...this.cast, firstEdition: firstEdition - 1 };
    const { steps } = resolveSteps([step, ...this.holds.values()], {
      ...this.cast,
      hidesSpare: !('start' in step),
      verb: this.verbs,
    });
    this.verbs++;
    this.cast = afterStart(this.cast, step);
    if ('hold' in step) this.holds.set(step.as, step);
    if ('isolate' in step) this.holds.set('', step);
    return steps.flatMap(({ step: { action }, atUs, path: [, index] }) =>
      action.do === 'fault' && index === 0 ? [{ fault: action.fault, afterUs: atUs ?? 0 }] : [],
    );
  }

  /** As recordings of earlier releases have it: another client takes the session over and closes it. */
  private expire({ session: id, connection, server }: Extract<LiveInput, { kind: 'expire' }>) {
    const session = { id, password: passwordOf(id) };
    // A client that has seen nothing may connect to any server.
    const asked = { lastZxidSeen: 0, timeoutMs: 0, session };
    return [
      this.relay(connection, server, { type: 'openSession', asked }),
      this.relay(connection, server, { type: 'ask', xid: 1, request: { type: 'closeSession' } }),
    ];
  }

  private relay(socket: number, about: number, message: RelayCommand['message']): LiveFault {
    const command: RelayCommand = { do: 'relay', socket, message };
    return { fault: { kind: 'command', process: relayOf(this.cast), about, command }, afterUs: 0 };
  }
}
