/** Which kinds of rows and messages a run has. The legend explains only these. */
import type { ZabMessage } from '../../model/index.ts';
import type { KnownRow } from './rows.ts';

export interface Occurrences {
  /** Kinds of rows, and of faults. */
  readonly kinds: ReadonlySet<string>;
  /** Types of messages. */
  readonly messages: ReadonlySet<ZabMessage['type']>;
  /** Some server starts later than the first. */
  readonly hasLateStart: boolean;
  readonly releases: ReadonlySet<string>;
}

/** Collects them row by row. */
export class OccurrencesFound {
  private readonly kinds = new Set<string>();
  private readonly messages = new Set<ZabMessage['type']>();
  private readonly releases = new Set<string>();
  private firstStartUs: number | null = null;
  private hasLateStart = false;

  note(row: KnownRow): void {
    this.kinds.add(row.kind);
    if (row.kind === 'send') this.messages.add(row.data.type);
    else if (row.kind === 'fault') this.kinds.add(`fault ${row.data.kind}`);
    else if (row.kind === 'diskLoaded') this.releases.add(row.data.release);
    else if (row.kind === 'start') {
      this.firstStartUs ??= row.t;
      this.hasLateStart ||= row.t > this.firstStartUs;
    }
  }

  read(): Occurrences {
    const { kinds, messages, hasLateStart, releases } = this;
    return { kinds, messages, hasLateStart, releases };
  }
}
