/** What the parts of the player share while one story is played: its time, its network, and what has been seen. */
import type { Compared, Help, PlayedDifference } from '../../apps/conform/lockstep/outcome.ts';
import { Witness } from '../../apps/conform/lockstep/harms.ts';
import type { Installation } from './installation.ts';
import type { Loopback } from './loopback.ts';

/** Ends the comparison. */
export class Differs extends Error {
  override readonly name = 'Differs';
  readonly difference: PlayedDifference;

  constructor(difference: PlayedDifference) {
    super(difference.field);
    this.difference = difference;
  }
}

/** The story cannot be played on: a server never comes to rest, or does not start at all. */
export class Stuck extends Error {
  override readonly name = 'Stuck';
  readonly server: number;
  /** The last error in its log, if it has ended. */
  readonly error: string | null;

  constructor(server: number, error: string | null) {
    super(`server ${server}`);
    this.server = server;
    this.error = error;
  }
}

/** The threads of the model take some time for what a real server does at once, with its clock stopped. */
export const LAG_US = 300_000;

export class Stage {
  nowUs = 0;
  readonly installation: Installation;
  readonly network: Loopback;
  readonly signal: AbortSignal;
  readonly compared: Compared = { votes: 0, packets: 0, replies: 0, servers: 0, trees: 0 };
  readonly helps: Help[] = [];
  readonly witness = new Witness();
  /** All that was sent and done, a line each. */
  readonly lines: string[] = [];
  /** After the story all messages pass at once, except over links that it has left cut. */
  isFree = false;
  private readonly cuts = new Set<string>();

  constructor(installation: Installation, network: Loopback, signal: AbortSignal) {
    this.installation = installation;
    this.network = network;
    this.signal = signal;
  }

  get nowMs(): number {
    return Math.floor(this.nowUs / 1_000);
  }

  write(line: string): void {
    this.lines.push(`${(this.nowUs / 1e6).toFixed(6)} ${line}`);
  }

  help(server: number, kind: Help['kind']): void {
    this.helps.push({ atUs: this.nowUs, server, kind });
    this.write(`help  ${server} ${kind}`);
  }

  /** @param sides - What the real server did, and what the model did. */
  differs(
    about: PlayedDifference['about'],
    server: number,
    peer: number | null,
    [recorded, simulated]: readonly [PlayedDifference['recorded'], PlayedDifference['simulated']],
    field: string = about,
  ): Differs {
    return new Differs({ atUs: this.nowUs, about, server, peer, field, recorded, simulated });
  }

  setCut(from: number, to: number, isCut: boolean): void {
    if (isCut) this.cuts.add(`${from} ${to}`);
    else this.cuts.delete(`${from} ${to}`);
  }

  isCut(from: number, to: number): boolean {
    return this.cuts.has(`${from} ${to}`);
  }
}
