/**
 * The events of a run, counted and digested as they happen.
 *
 * Tuned: what each event is compared with are constants of this file. V8 reads an imported value each time.
 */
import { assert } from '../assert.ts';
import { Digest } from './digest.ts';
import { EVENT, type PendingEvent } from '../kernel/event.ts';
import { HASH_BLOCK_EVENTS } from './hashBlock.ts';
import { SharedLog } from '../data/sharedLog.ts';

/** A protocol that may fold its own values itself. */
interface Folding {
  fold?(value: unknown, digest: Digest): void;
}

/** Faults and commands come from outside, and what became of a disk operation from the kernel. */
const NOT_OF_PROTOCOL = (1 << EVENT.fault) | (1 << EVENT.command) | (1 << EVENT.disk) | (1 << EVENT.caused);

const BLOCK_EVENTS = HASH_BLOCK_EVENTS;

export class RunDigest {
  /** Events so far. */
  eventCount = 0;
  /** The digest after every 1,024th event: the leaves of the hash tree. */
  blocks: SharedLog<string> = SharedLog.empty<string>();
  /** Null: events are only counted. */
  private readonly rolling: Digest | null;

  private constructor(rolling: Digest | null) {
    this.rolling = rolling;
  }

  /** @param identity - The canonical scenario. @param salt - One word for each lane. */
  static open(seed: string, identity: unknown, [saltA = 0, saltB = 0]: readonly number[] = []): RunDigest {
    const rolling = new Digest();
    rolling.text(seed);
    rolling.value(identity);
    const [laneA, laneB] = rolling.lanes();
    return new RunDigest(new Digest(laneA ^ saltA, laneB ^ saltB));
  }

  /** Of a run that is compared with no other. */
  static counting(): RunDigest {
    return new RunDigest(null);
  }

  fork(): RunDigest {
    const fork = new RunDigest(this.rolling?.copy() ?? null);
    fork.eventCount = this.eventCount;
    fork.blocks = this.blocks;
    return fork;
  }

  /**
   * Counts an event and folds it.
   *
   * @param atUs - When it happens: what had to wait was due before.
   * @param folding - The protocol, which may know how to fold what is its own; of anything else every field is folded.
   */
  add(event: PendingEvent, atUs: number, folding: Folding): void {
    const { rolling } = this;
    const { kind, name, payload } = event;
    this.eventCount++;
    if (rolling === null) return;
    rolling.event(kind | (event.process << 8) | (event.peer << 20), atUs, event.key);
    if (name !== '') rolling.text(name);
    if (payload !== null) {
      if (folding.fold === undefined || ((1 << kind) & NOT_OF_PROTOCOL) !== 0) rolling.value(payload);
      else folding.fold(payload, rolling);
    }
    if (this.eventCount % BLOCK_EVENTS === 0) this.blocks = this.blocks.append(rolling.toString());
  }

  /** Folds what became of the last event, where its payload does not tell. */
  amend(words: readonly number[]): void {
    const { rolling } = this;
    if (rolling === null) return;
    for (const word of words) rolling.word(word);
    if (this.eventCount % BLOCK_EVENTS !== 0) return;
    this.blocks = this.blocks.truncate(this.blocks.length - 1).append(rolling.toString());
  }

  /** @returns Sixteen hexadecimal digits. */
  toString(): string {
    assert(this.rolling !== null, 'a run that only counts its events has no digest');
    return this.rolling.toString();
  }
}
