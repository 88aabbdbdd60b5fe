/** Runs a program once, in virtual time. */
import { setImmediate } from 'node:timers/promises';
import type { ZabProcess } from '../../model/index.ts';
import type { Failure, Scenario } from '../../scenarios/index.ts';
import type { Property } from '../../sim/index.ts';
import type { Recorder } from '../serve/recorder.ts';
import type { ClientHistory } from './clientHistory.ts';
import { splitStory } from './clientPauses.ts';
import type { Main, Program } from './loadProgram.ts';
import { OutsideWaits } from './outsideWaits.ts';
import { type NewsListener, ProgramClient } from './programClient.ts';
import { surround } from './seededGlobals.ts';
import { Host } from '../../scenarios/live/host.ts';
import type { Wait } from './clientProcess.ts';

export type ProgramEnd =
  | { readonly type: 'finished' }
  /** It threw an error. */
  | { readonly type: 'failed'; readonly error: unknown }
  /** It still waits at the end of the run. */
  | { readonly type: 'endless' };

/** It waits for something other than its clients. */
interface OutsideEnd {
  readonly type: 'outside';
  /** Line and column of the first timer, file or connection that it uses; null: none. */
  readonly place: string | null;
  /** Of the last `await` that is not over; null: not noted. */
  readonly lastAwait: string | null;
}

export interface Played<End = ProgramEnd | OutsideEnd> {
  readonly end: End;
  readonly atUs: number;
  /** Equal for two runs in which the clients sent the same at the same times. */
  readonly digest: string;
  readonly history: ClientHistory;
  /** The first property of the servers that has broken, if any are checked. */
  readonly broken: Failure | null;
}

export interface PlayOptions {
  /** Of the servers; none by default. */
  readonly properties?: readonly Property<ZabProcess>[];
  readonly recorder?: Recorder;
  readonly onNews?: NewsListener;
  /** Whether the end `outside` has its `lastAwait`: slow. */
  readonly notesAwaits?: boolean;
  /** A run that is not recorded has an empty digest then, and is faster. */
  readonly isIncomparable?: boolean;
}

/** Sessions have expired and elections are over by then, whatever happened. */
const END_US = 120_000_000;

/**
 * @param program - Null: it is a part of zablab, which waits for nothing but clients.
 * @param story - The ensemble, and what happens to its servers and to the clients of the program.
 */
export async function playProgram(
  program: Program | null,
  main: Main,
  story: Scenario,
  {
    properties = [],
    recorder,
    onNews = () => {},
    notesAwaits = false,
    isIncomparable = false,
  }: PlayOptions = {},
): Promise<Played> {
  const { ofServers, pauses } = splitStory(story);
  const hasDigest = recorder !== undefined || !isIncomparable;
  const host = new Host(ofServers, { recorder: recorder ?? null, properties, hasDigest });
  recorder?.keep();
  const waits: Wait[] = [];
  const seed = String(story.seed ?? 1);
  const client = new ProgramClient(host, waits, seed, onNews);
  client.pauseAt(pauses);
  const stopSurrounding = surround(seed, 'run', () => host.nowUs);
  const outside = program === null ? null : new OutsideWaits(program.path, notesAwaits);
  try {
    const end = await follow(main, client, host, waits, outside);
    const { nowUs: atUs, failure: broken } = host.ensemble;
    const digest = hasDigest ? host.ensemble.summary().digest : '';
    return { end, atUs, digest, history: client.history, broken };
  } finally {
    outside?.stop();
    stopSurrounding();
    host.end();
  }
}

async function follow(
  main: Main,
  client: ProgramClient,
  host: Host,
  waits: Wait[],
  outside: OutsideWaits | null,
): Promise<ProgramEnd | OutsideEnd> {
  const result: { end: ProgramEnd | null } = { end: null };
  const fail = (error: unknown): void => {
    if (result.end?.type !== 'failed') result.end = { type: 'failed', error };
  };
  const run = async (): Promise<void> => {
    await main(client);
    result.end ??= { type: 'finished' };
  };
  // An error of a task that the program does not await fails the run, too.
  process.on('unhandledRejection', fail);
  try {
    run().catch(fail);
    for (;;) {
      // By then the program has done all that it can do without waiting.
      await setImmediate();
      const place = outside?.first ?? null;
      if (place !== null) return { type: 'outside', place, lastAwait: null };
      if (result.end !== null) return result.end;
      if (waits.length === 0) return { type: 'outside', place: null, lastAwait: outside?.lastAwait ?? null };
      const firstDone = (): number => waits.findIndex(({ isDone }) => isDone());
      if (!host.runUntil(() => firstDone() >= 0, END_US)) return { type: 'endless' };
      waits.splice(firstDone(), 1)[0]?.resolve();
    }
  } finally {
    process.off('unhandledRejection', fail);
  }
}
