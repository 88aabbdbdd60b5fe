/** Replays a recorded sequence on simulated servers, and compares each field of each reply, every event, and the tree and watches at the end. */
import { isWrite, type SentRequest } from '../../../model/znodes/requests/request.ts';
import { counterOf, epochOf, makeZxid, type Zxid } from '../../../model/zxid.ts';
import { fieldDifferences } from '../../../sim/index.ts';
import { watchesOf } from '../../../apps/serve/fourLetterWords/watches.ts';
import type { Host } from '../../../clients/host/host.ts';
import type { Keyed } from '../../../scenarios/story/shape/typed.ts';
import { RawConnection } from './rawConnection.ts';
import type { Sequence, Step } from './readSequence.ts';
import {
  hostWith,
  onStandaloneAndFollower,
  serverIn,
  type Settings,
  type StepDifference,
} from './recordedServers.ts';
import { comparable, replyFieldsOf, type ServerMode } from '../../../apps/conform/lockstep/replyFields.ts';

/** In place of the events of a client whose connection the server has closed. */
const LOST = 'connection lost';

/** @returns The first difference of each step that differs. After the first such step the trees may differ, too. */
export const sequenceDifferences = ({ steps }: Sequence, settings: Settings): readonly StepDifference[] =>
  onStandaloneAndFollower((mode) => {
    const replay = new Replay(hostWith(mode, settings), mode);
    const cuts = cutsOf(steps);
    return steps.map((step, index) => {
      for (const cut of cuts)
        if (isDue(cut, index, step, counterOf(replay.zxid))) replay.disconnect(cut.client);
      const [recorded, simulated] = [step.recorded, replay.take(step)].map((fields) =>
        comparable(fields, step.type === 'request' ? step.request : null, mode, replay.names),
      );
      const [first] = fieldDifferences(recorded, simulated);
      if (first === undefined) return null;
      return {
        field: `steps[${index}].${first.path}`,
        recorded: first.a ?? null,
        simulated: first.b ?? null,
      };
    });
  });

/** A connection that was cut while other clients continued. */
interface Cut {
  readonly client: string;
  /** The client's last step on it, and the step at which it has a new one. */
  readonly last: number;
  readonly until: number;
  /** Where the server stood when it was cut. */
  readonly lastZxid: Zxid;
}

const cutsOf = (steps: readonly Step[]): readonly Cut[] =>
  steps.flatMap((step, until): readonly Cut[] => {
    if (step.type !== 'reconnect') return [];
    const { client, lastZxid } = step;
    const last = steps.slice(0, until).findLastIndex((other) => 'client' in other && other.client === client);
    return [{ client, last, until, lastZxid }];
  });

/** @returns Whether this step is the first to go beyond the zxid of the cut. */
const isDue = ({ last, until, lastZxid }: Cut, index: number, step: Step, zxid: Zxid): boolean =>
  index > last && index < until && zxid >= lastZxid && (step.type !== 'request' || isWrite(step.request));

class Replay {
  /** The recording's name for the client of each session. */
  readonly names = new Map<unknown, string>();
  private readonly host: Host;
  private readonly mode: ServerMode;
  private readonly connections = new Map<string, RawConnection>();
  private readonly knownLost = new Set<RawConnection>();

  constructor(host: Host, mode: ServerMode) {
    this.host = host;
    this.mode = mode;
  }

  get zxid(): Zxid {
    return this.host.ensemble.serverAt(this.server)?.database.lastProcessedZxid ?? 0;
  }

  disconnect(client: string): void {
    this.connections.get(client)?.end();
    this.host.settle();
  }

  /** @returns The results of a step, in the words of the recording. */
  take(step: Step): Keyed {
    if (step.type === 'dump') {
      if (step.isAfterRestart) this.restart();
      return { watches: this.watches(), tree: this.tree() };
    }
    const fields = step.type === 'request' ? this.request(step.client, step.request) : this.connect(step);
    this.host.settle();
    return { ...fields, events: this.takeEvents(step) };
  }

  private get server(): number {
    return serverIn(this.host, this.mode);
  }

  private connect(step: Extract<Step, { type: 'connect' | 'reconnect' }>): Keyed {
    const before = this.connections.get(step.client)?.granted ?? null;
    this.disconnect(step.client);
    const connection = new RawConnection(
      this.host,
      this.server,
      step.type === 'connect' ? step : (before ?? {}),
    );
    this.connections.set(step.client, connection);
    const { session, timeoutMs } = connection.granted ?? {};
    this.names.set(session, step.client);
    const results = Object.entries({ timeout: timeoutMs, sameSession: session === before?.session });
    return Object.fromEntries(results.filter(([key]) => key in step.recorded));
  }

  private request(client: string, request: SentRequest): Keyed {
    // An ensemble counts the same transactions in a later epoch.
    const sent =
      'relativeZxid' in request && request.relativeZxid >= 0
        ? { ...request, relativeZxid: makeZxid(epochOf(this.zxid), 0) + request.relativeZxid }
        : request;
    const reply = this.connections.get(client)?.request(sent) ?? null;
    return reply === null ? {} : { err: reply.error, zxid: reply.zxid, ...replyFieldsOf(reply.body) };
  }

  /** A recording must report a lost connection at once, and may repeat that in later steps. */
  private takeEvents(step: Step): Keyed {
    const closing = step.type === 'request' && step.request.type === 'closeSession' ? step.client : null;
    const recorded = (step.recorded['events'] ?? {}) as Keyed;
    const byClient = new Map<string, unknown>();
    for (const [client, connection] of this.connections) {
      const events = connection.events.splice(0).map(({ type, path }) => [type, path]);
      // What a client is sent while it closes its session was not recorded.
      if (client === closing) this.knownLost.add(connection);
      else if (connection.isLost) {
        if (!this.knownLost.has(connection) || recorded[client] === LOST) byClient.set(client, LOST);
        this.knownLost.add(connection);
      } else if (events.length > 0) byClient.set(client, events);
    }
    return Object.fromEntries(byClient);
  }

  private restart(): void {
    for (const client of this.connections.keys()) this.disconnect(client);
    this.host.intervene('kill all');
    this.host.intervene('start all');
    this.host.awaitService();
  }

  /** As `wchp` lists them. */
  private watches(): unknown {
    const state = this.host.ensemble.serverAt(this.server);
    const byPath = new Map<string, readonly string[]>();
    for (const { path, session } of state === null ? [] : watchesOf({ state }))
      byPath.set(path, [...(byPath.get(path) ?? []), this.names.get(session) ?? session].sort());
    return [...byPath];
  }

  /** Depth first, children by name. What lies below a znode that may not be read is not found. A path may have thousands of levels. */
  private tree(): readonly Keyed[] {
    const reader = new RawConnection(this.host, this.server, {});
    const found: Keyed[] = [];
    const waiting = ['/'];
    for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
      const reply = reader.request({ type: 'getData', path, watch: false });
      const { data = null, stat = null } = replyFieldsOf(reply?.body ?? null);
      const { acl = null } = replyFieldsOf(reader.request({ type: 'getACL', path })?.body ?? null);
      found.push({ path, err: reply?.error, data, acl, stat });
      const children = reader.request({ type: 'getChildren', path, watch: false })?.body;
      const names = children?.type === 'children' ? children.children.toSorted() : [];
      const prefix = path === '/' ? '' : path;
      waiting.push(...names.map((name) => `${prefix}/${name}`).toReversed());
    }
    reader.request({ type: 'closeSession' });
    return found;
  }
}
