/** What a claim knows of one run: the answered writes, and the last state that it can tell from the one before. */
import { type Requests, requests } from '../../../model/client/outcomes/requests.ts';
import type { SeenObservation } from '../../../sim/index.ts';
import { TICK } from '../../../sim/tick.ts';
import type { Cast } from '../../story/resolve/servers.ts';
import { eventKinds } from '../../story/words/events.ts';
import { type WriteView, type Client, partsAnsweredIn } from '../answeredWrites.ts';
import { type ClaimView, type Looks, ServerView } from '../ensembleView.ts';
import { isWritable, type Outage, outagesOf, outagesProperty } from '../outages/outages.ts';
import type { ZabStates } from '../serverFacts.ts';
import { faultViewsOf } from './faultViews.ts';
import { type State, View } from './view.ts';
import { SERVICE_WATCHES } from '../outages/serviceWatches.ts';
import { countWhile } from '../../../sim/data/countWhile.ts';

/** What each claim watches and knows. */
export const WATCHING = {
  watches: [...eventKinds, 'fault', 'command', TICK],
  knows: requests,
  countsCases: true,
};

const LOADS = new Set(['start', 'recovered', 'databaseReplaced', 'truncated', 'fastForwarded']);

/** Only these can change the faults in force, or whether a write can succeed. */
export const RARE = new Set([...SERVICE_WATCHES, TICK]);

const OF_OUTAGES = new Set(outagesProperty.watches);

export type Who = Pick<Cast, 'servers' | 'clients' | 'names'>;

/** @returns A client as its story names it. */
export function clientOf(process: number, { servers, clients, names }: Who): Client {
  const number = process - Math.max(...servers);
  const name = names[number - 1 - (clients - names.length)] ?? String(number);
  return /^\d+$/.test(name) ? Number(name) : name;
}

export class Watch {
  state: State = { servers: [], answered: 0, faults: [], writable: false, loads: 0 };
  /** In the order of their answers, and in that of their zxids. */
  private writes: WriteView[] = [];
  private byZxid: WriteView[] = [];
  private lastOf = new Map<Client, WriteView>();
  /** The state in which the claim has last looked at `changed`. */
  private known: State | null = null;
  /** A search keeps no record of outages, so each claim does. */
  private outages = outagesProperty.init();
  private readonly who: Who;
  readonly looks: Looks;

  constructor(who: Who, looks: Looks) {
    this.who = who;
    this.looks = looks;
  }

  copy(): Watch {
    const { state, known, writes, byZxid, lastOf } = this;
    const fields = { state, known, writes: [...writes], byZxid: [...byZxid], lastOf: new Map(lastOf) };
    return Object.assign(new Watch(this.who, this.looks), fields, {
      outages: outagesProperty.copy(this.outages),
    });
  }

  get lastWrite(): WriteView | undefined {
    return this.writes.at(-1);
  }

  outageAt(nowUs: number): Outage | undefined {
    return outagesOf({ world: { nowUs }, ghostOf: () => this.outages }).outages.find(
      (one) => one.untilUs === null,
    );
  }

  note(seen: SeenObservation, states: ZabStates, known: Readonly<Requests>): void {
    const { state, who } = this;
    if (seen.kind === 'clientAnswered' || seen.kind === 'requestAnswered') this.noteAnswer(seen);
    if (OF_OUTAGES.has(seen.kind)) outagesProperty.observe(this.outages, seen, states, null);
    const writable = isWritable(this.outages, seen.atUs);
    const isRare =
      writable !== state.writable ||
      RARE.has(seen.kind) ||
      (seen.kind === 'command' && who.servers.includes(seen.process)) ||
      state.servers.length === 0;
    const loads = state.loads + Number(LOADS.has(seen.kind));
    const isSame =
      state.servers.length > 0 && state.servers.every((one) => ServerView.shows(one, states, isRare));
    if (isSame && !isRare && state.answered === this.writes.length && loads === state.loads) return;
    const faults = isRare ? faultViewsOf(states, who.servers, seen.atUs, state.faults) : state.faults;
    const { length: answered } = this.writes;
    const isRest = faults === state.faults && writable === state.writable && loads === state.loads;
    if (isSame && isRest && answered === state.answered) return;
    const ownerOf = (session: string): Client => {
      const process = known.clients.get(session);
      return process === undefined ? session : clientOf(process, who);
    };
    const servers = who.servers.map((id, at) => {
      const before = state.servers[at];
      return before !== undefined && ServerView.shows(before, states, isRare)
        ? before
        : new ServerView(id, states, this.looks, ownerOf);
    });
    this.state = { servers, answered, faults, writable, loads };
  }

  private noteAnswer(seen: SeenObservation): void {
    const client = clientOf(seen.process, this.who);
    for (const write of partsAnsweredIn(seen, client, this.lastOf.get(client) ?? null)) {
      this.writes.push(write);
      this.byZxid.splice(this.countUpTo(write.zxid), 0, write);
      this.lastOf.set(client, write);
    }
  }

  private countUpTo(zxid: number): number {
    return countWhile(this.byZxid, (write) => write.zxid <= zxid);
  }

  /** @returns The writes about which a server, or the list of answers, says something else than in the state `from`. */
  private changedSince(from: State | null, to: State): WriteView[] {
    const steps = to.servers.map((server, at) => ServerView.progress(from?.servers[at], server));
    if (from === null || from.loads !== to.loads || steps.includes(null))
      return this.writes.slice(0, to.answered);
    const applied = steps.flatMap((step) =>
      step === null || step[0] === step[1]
        ? []
        : this.byZxid.slice(this.countUpTo(step[0]), this.countUpTo(step[1])),
    );
    return [...new Set([...applied, ...this.writes.slice(from.answered, to.answered)])];
  }

  /** @param isPlain - Its lists are real ones, which can be cloned. Naming one then counts as looking at it. */
  viewOf<Memory>(state: State, atUs: number, memory: Memory, isPlain: boolean): ClaimView<Memory> {
    const { looks, writes, known } = this;
    return new View({
      state,
      atUs,
      memory,
      isPlain,
      looks,
      writes,
      changed: () => this.changedSince(known, state),
      onChanged: () => {
        this.known = state;
      },
    });
  }
}
