/** The harms that real servers show by their own packets, replies and trees. Nothing here asks the model. */
import { epochOf, makeZxid, type Zxid } from '../../../model/index.ts';
import type { Reply } from '../../../model/znodes/requests/reply.ts';
import type { SentRequest } from '../../../model/znodes/requests/request.ts';
import { textOf } from '../../../model/znodes/wire/utf8.ts';
import type { Leadership } from '../../../scenarios/run/harm/harm.ts';
import type { Znodes } from './script.ts';

/** `readAtUs`: it was seen at this time of the story, and not at its end. */
export type RealHarm = Harm & { readonly readAtUs?: number };

type Harm =
  /** `zxid` is what the first commits after the second was established without it; null: they lead one epoch, or both take writes. */
  | {
      readonly name: 'split-brain';
      readonly leaders: readonly [Leadership, Leadership];
      readonly zxid: Zxid | null;
    }
  /** `servers` lack it, the first of them has `found` instead, and `isEverywhere` if they are all whose znodes could be read. */
  | {
      readonly name: 'lost-write';
      readonly path: string;
      /** Null: a deletion. */
      readonly value: string | null;
      readonly servers: readonly number[];
      readonly found: string | null;
      readonly isEverywhere: boolean;
    }
  /** Null: that server has no such znode. */
  | {
      readonly name: 'different-data';
      readonly path: string;
      readonly servers: readonly [number, number];
      readonly values: readonly [string | null, string | null];
    }
  /** For this long after the story, with all messages passing at once. */
  | { readonly name: 'outage'; readonly lastedUs: number; readonly servers: readonly number[] }
  /** Its process has ended by itself, and was not started again with success. */
  | { readonly name: 'exit'; readonly server: number; readonly code: number };

interface Write {
  readonly request: SentRequest;
  readonly path: string;
  /** Null: a deletion. */
  readonly value: string | null;
}

interface Answered extends Write {
  readonly zxid: Zxid;
  /** Among the writes that were asked for. A step that repeats asks for the same request again later. */
  readonly place: number;
}

export class Witness {
  /** Each write that was asked for, in that order. */
  private readonly asked: (Write & { readonly session: string })[] = [];
  private readonly answered = new Map<string, Answered>();
  /** Znodes that may be gone for a good reason. */
  private readonly passing = new Set<string>();
  private readonly proposed = new Map<number, number>();
  private readonly leaders: Leadership[] = [];
  private readonly lateCommits: {
    readonly leaders: readonly [Leadership, Leadership];
    readonly zxid: Zxid;
  }[] = [];

  /** The server that was established last. */
  get leader(): number | undefined {
    return this.leaders.at(-1)?.server;
  }

  noteRequest(request: SentRequest, session: string): void {
    for (const part of request.type === 'multi' ? request.parts : [request]) {
      if (part.type === 'delete') this.passing.add(part.path);
      if ('data' in part && 'path' in part)
        this.asked.push({ request, session, path: part.path, value: textOf(part.data ?? '') });
    }
  }

  noteReply(request: SentRequest, { error, zxid, body }: Reply): void {
    if (error !== 'OK') return;
    const results = body?.type === 'results' ? body.results : [body];
    if (results.some((result) => result?.type === 'error')) return;
    for (const [index, part] of (request.type === 'multi' ? request.parts : [request]).entries()) {
      if (!('data' in part || part.type === 'delete') || !('path' in part)) continue;
      const value = 'data' in part ? textOf(part.data ?? '') : null;
      const result = results[index];
      const path = result && 'path' in result ? result.path : part.path;
      // Only plain and sequential znodes last.
      if ('flags' in part && part.flags !== 0 && part.flags !== 2) this.passing.add(path);
      const place = this.asked.findLastIndex((one) => one.request === request);
      if (zxid >= (this.answered.get(path)?.zxid ?? 0))
        this.answered.set(path, { request, path, value, zxid, place });
    }
  }

  /** @param key - Of a packet that this server has sent on the quorum port. */
  notePacket(server: number, key: string): void {
    const [, name, epoch = '', counter = ''] = /^(\w+)(?: (\d+)\.(\d+))?/.exec(key) ?? [];
    if (name === 'NEWLEADER') this.proposed.set(server, Number(epoch));
    const own = { server, epoch: this.proposed.get(server) ?? 0 };
    if (name === 'UPTODATE' && !this.leaders.some((one) => one.server === server && one.epoch === own.epoch))
      this.leaders.push(own);
    if (name?.startsWith('COMMIT') !== true) return;
    const zxid = makeZxid(Number(epoch), Number(counter));
    const later = this.leaders.find((one) => one.server !== server && one.epoch > own.epoch);
    if (later !== undefined && epochOf(zxid) === own.epoch)
      this.lateCommits.push({ leaders: [own, later], zxid });
  }

  /** @param logOf - At the end. */
  splitBrain(logOf: (server: number) => readonly Zxid[]): readonly RealHarm[] {
    const twins = this.leaders.flatMap((second, index) => {
      const first = this.leaders.slice(0, index).find(({ epoch }) => epoch === second.epoch);
      return first === undefined ? [] : { leaders: [first, second] as const, zxid: null };
    });
    const late = this.lateCommits.filter(({ leaders, zxid }) => !logOf(leaders[1].server).includes(zxid));
    return [...late, ...twins].slice(0, 1).map((one) => ({ name: 'split-brain', ...one }));
  }

  /** @param trees - Each was read through a new session, so it has all that its leader had committed. */
  lostWrites(trees: ReadonlyMap<number, Znodes>): readonly RealHarm[] {
    return [...this.answered].flatMap(([path, write]) => {
      const { value, zxid } = write;
      const lacks = (tree: Znodes): boolean => {
        const znode = tree.get(path);
        // A later znode of that name was created again.
        if (value === null) return (znode?.mzxid ?? zxid) < zxid;
        if (znode === undefined)
          return (
            !this.passing.has(path) &&
            ![...tree].some(([above, one]) => one === null && (above === '/' || path.startsWith(`${above}/`)))
          );
        if (znode === null) return false;
        if (znode.mzxid > zxid) return this.isOnlyOlder(znode.data, write);
        return znode.mzxid < zxid || znode.data !== value;
      };
      const servers = [...trees].flatMap(([server, tree]) => (lacks(tree) ? server : []));
      const found = trees.get(servers[0] ?? 0)?.get(path)?.data ?? null;
      return servers.length === 0 || path.startsWith('/zookeeper/')
        ? []
        : { name: 'lost-write', path, value, servers, found, isEverywhere: servers.length === trees.size };
    });
  }

  /** Whether this other value was asked for only by the same session, and before the write. */
  private isOnlyOlder(data: string, { place, path, value }: Answered): boolean {
    const places = this.asked.flatMap((one, index) => (one.path === path && one.value === data ? index : []));
    const isOlder = (index: number): boolean =>
      index < place && this.asked[index]?.session === this.asked[place]?.session;
    return data !== value && places.length > 0 && places.every(isOlder);
  }
}
