/** The writes that each session has seen or made, and must see from then on. */
import type { Operation } from './operation.ts';

/** What a session has seen of a key, or written to it. */
interface Floor {
  /** The write that it must see from then on. */
  readonly write: Operation;
  /** The operation that showed it. */
  readonly by: Operation;
  readonly why: 'saw' | 'wrote' | 'sawPart';
}

export class Floors {
  /** By session, then by key. */
  private readonly floors = new Map<string, Map<string, Floor>>();
  private readonly newest = new Map<string, Floor>();
  private readonly absentAtFirst: ReadonlySet<string>;

  constructor(absentAtFirst: ReadonlySet<string>) {
    this.absentAtFirst = absentAtFirst;
  }

  raise(session: string, floor: Floor): void {
    const { write, by, why } = floor;
    const own = this.floors.get(session) ?? new Map<string, Floor>();
    if (own.size === 0) this.floors.set(session, own);
    if (!isLater(floor, own.get(write.key))) return;
    own.set(write.key, floor);
    const isCertain = why === 'wrote' || this.absentAtFirst.has(by.key);
    if (isCertain && isLater(floor, this.newest.get(session))) this.newest.set(session, floor);
  }

  of(session: string, key: string): Floor | undefined {
    return this.floors.get(session)?.get(key);
  }

  /** @returns Of all keys, the one whose write was requested last. */
  newestOf(session: string): Floor | undefined {
    return this.newest.get(session);
  }
}

const isLater = (floor: Floor, before: Floor | undefined): boolean =>
  before === undefined || before.write.from < floor.write.from;
