/** What a claim knows of one run: the answered writes, and the last state that it can tell from the one before. */
import { type Requests, requests } from '../../../model/client/outcomes/requests.ts';
import type { SeenObservation } from '../../../sim/index.ts';
import { INPUT } from '../../../sim/property.ts';
import { TICK } from '../../../sim/tick.ts';
import type { Cast } from '../../story/resolve/servers.ts';
import { eventKinds } from '../../story/words/events.ts';
import { type WriteView, type Client, partsAnsweredIn } from '../answeredWrites.ts';
import type { ClaimView } from '../ensembleView.ts';
import { isWritable, type Outage, outagesOf, outagesProperty } from '../outages/outages.ts';
import type { ZabStates } from '../serverFacts.ts';
import { faultViewsOf } from './faultViews.ts';
import { type State, viewOf } from './view.ts';
import { SERVICE_WATCHES } from '../outages/serviceWatches.ts';
import { countWhile } from '../../../sim/data/countWhile.ts';
import { type Commits, withCommitted } from './commits.ts';
import type { Looks } from '../looks.ts';
import { ServerView, type ViewSetting } from '../serverView.ts';
import { SharedLog } from '../../../sim/data/sharedLog.ts';
import { followsDetails, followsTrees, nothingFollowed } from '../serverDetails.ts';

/** A sync changes what a disk holds, also where its server reports nothing, as after a failed append. */
export const SYNCED = `${INPUT}sync`;

/** What each claim watches and knows. */
export const WATCHING = {
  watches: [...eventKinds, 'fault', 'command', TICK, SYNCED],
  knows: requests,
  countsCases: true,
};

const LOADS = new Set(['start', 'diskLoaded', 'databaseReplaced', 'truncated', 'fastForwarded']);

/** Only these can change the faults in force, or whether a write can succeed. */
export const RARE = new Set([...SERVICE_WATCHES, TICK]);

const OF_OUTAGES = new Set(outagesProperty.watches);

export type Who = Pick<Cast, 'servers' | 'clients' | 'names'> & Pick<ViewSetting, 'voters'>;

/** @returns A client as its story names it. */
export function clientOf(process: number, { servers, clients, names }: Who): Client {
  const number = process - Math.max(...servers);
  const name = names[number - 1 - (clients - names.length)] ?? String(number);
  return /^\d+$/.test(name) ? Number(name) : name;
}

export class Watch {
  private commits: Commits = { list: SharedLog.empty(), zxidMax: 0, leaders: [] };
  state: State = {
    servers: [],
    answered: 0,
    committed: this.commits.list,
    faults: [],
    writable: false,
    loads: 0,
  };
  private followed = nothingFollowed();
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
    const { state, known, commits, writes, byZxid, lastOf } = this;
    const fields = {
      state,
      known,
      commits,
      writes: [...writes],
      byZxid: [...byZxid],
      lastOf: new Map(lastOf),
    };
    return Object.assign(new Watch(this.who, this.looks), fields, {
      outages: outagesProperty.copy(this.outages),
      followed: { ...this.followed },
    });
  }

  /** With all commits, also those that the claim has not followed. */
  get lastState(): State {
    return { ...this.state, committed: this.commits.list };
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
    if (seen.kind === SYNCED && !followsDetails(this.followed)) return;
    const { state, who } = this;
    if (seen.kind === 'clientAnswered' || seen.kind === 'requestAnswered') this.noteAnswer(seen);
    if (OF_OUTAGES.has(seen.kind)) outagesProperty.observe(this.outages, seen, states, null);
    const writable = isWritable(this.outages, seen.atUs);
    const isRare =
      writable !== state.writable ||
      RARE.has(seen.kind) ||
      (seen.kind === 'command' && who.servers.includes(seen.process)) ||
      state.servers.length === 0;
    this.commits = withCommitted(this.commits, seen, states, isRare && who.servers.includes(seen.process));
    const loads = state.loads + Number(LOADS.has(seen.kind));
    const hidesTrees = !isRare && !followsTrees(this.followed);
    const isSame =
      state.servers.length > 0 &&
      (hidesTrees || state.servers.every((one) => ServerView.shows(one, states, isRare))) &&
      this.showsFollowed(states, isRare ? undefined : seen.process);
    if (isSame && !isRare && state.answered === this.writes.length && loads === state.loads) return;
    const faults = isRare ? faultViewsOf(states, who.servers, seen.atUs, state.faults) : state.faults;
    const { length: answered } = this.writes;
    const isRest = faults === state.faults && writable === state.writable && loads === state.loads;
    if (isSame && isRest && answered === state.answered) return;
    const servers = this.viewsOf(states, known, isRare);
    this.state = { servers, answered, committed: this.commits.list, faults, writable, loads };
  }

  /** Call it before the claim. That may read something for the first time, which `note` has not followed. */
  refresh(states: ZabStates, known: Readonly<Requests>): State {
    const { state, commits } = this;
    const isFresh =
      state.committed === commits.list &&
      state.servers.every(
        (one) => ServerView.shows(one, states, false) && ServerView.showsDetails(one, states),
      );
    if (!isFresh) this.state = { ...state, servers: this.viewsOf(states, known), committed: commits.list };
    return this.state;
  }

  /** @param process - The only one that can have changed. */
  private showsFollowed(states: ZabStates, process?: number): boolean {
    const { followed, state } = this;
    if (followed.committed && state.committed !== this.commits.list) return false;
    if (!followsDetails(followed)) return true;
    return state.servers.every(
      (one) => one.id !== (process ?? one.id) || ServerView.showsDetails(one, states, followed),
    );
  }

  private viewsOf(states: ZabStates, known: Readonly<Requests>, readsDisks = false): readonly ServerView[] {
    const { who, looks, state } = this;
    const ownerOf = (session: string): Client => {
      const process = known.clients.get(session);
      return process === undefined ? session : clientOf(process, who);
    };
    const setting = { looks, ownerOf, voters: who.voters };
    return who.servers.map((id, at) => {
      const before = state.servers[at];
      const isShown =
        before !== undefined &&
        ServerView.shows(before, states, readsDisks) &&
        ServerView.showsDetails(before, states);
      return isShown ? before : new ServerView(id, states, setting, before);
    });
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
    if (zxid >= (this.byZxid.at(-1)?.zxid ?? 0)) return this.byZxid.length;
    return countWhile(this.byZxid, (write) => write.zxid <= zxid);
  }

  /** @returns Whether `changed` is empty. */
  isAsKnown(): boolean {
    const { known, state } = this;
    if (known?.answered !== state.answered || this.changedSince(known, state).length > 0) return false;
    this.known = state;
    return true;
  }

  /** @returns The writes about which a server, or the list of answers, says something else than in the state `from`. */
  private changedSince(from: State | null, to: State): WriteView[] {
    const steps = to.servers.map((server, at) =>
      ServerView.progress(from?.servers[at], server, this.followed),
    );
    if (from === null || (from.loads !== to.loads && followsTrees(this.followed)) || steps.includes(null))
      return this.writes.slice(0, to.answered);
    const applied: WriteView[] = [];
    for (const ranges of steps)
      for (const [after, last] of ranges ?? [])
        for (let at = this.countUpTo(after), end = this.countUpTo(last); at < end; at++)
          applied.push(this.byZxid[at] as WriteView);
    for (let at = from.answered; at < to.answered; at++) applied.push(this.writes[at] as WriteView);
    return applied.length > 1 ? [...new Set(applied)] : applied;
  }

  viewOf<Memory>(state: State, atUs: number, memory: Memory): ClaimView<Memory> {
    const { looks, writes, known } = this;
    looks.followed = this.followed;
    return viewOf({
      state,
      atUs,
      memory,
      looks,
      writes,
      changed: () => this.changedSince(known, state),
      onChanged: () => {
        this.known = state;
      },
    });
  }
}
