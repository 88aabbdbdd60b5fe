/**
 * How hard a story is to read, as one number. The shrinker accepts a candidate only if this number gets
 * lower. Therefore it terminates, and a second shrink changes nothing.
 *
 * The weights decide which of two stories is easier to read. Only their order matters, not their size: an
 * additional step outweighs everything that can change within one.
 */
import type { AuthoredStep, AuthoredTarget } from '../../scenarios/story/authored/authoredStep.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { readOccurrence } from '../../scenarios/story/syntax/occurrence.ts';
import type { AuthoredLatency, Scenario } from '../../scenarios/story/authored/scenario.ts';
import { listServers } from '../../scenarios/story/resolve/listServers.ts';
import { verbRecords } from '../../scenarios/story/verbs/all.ts';
import { others } from '../fuzz/disturbances/context.ts';
import { actionIn, isServerList, verbOf } from '../../scenarios/story/parts.ts';

const STEP = 1_000;
const SERVER = 300;

const EXPECTATION = 50;

/** @returns A number above 0. Of two stories that show the same, the one with the lower number is better. */
export const complexityOf = (story: Scenario): number =>
  ensembleComplexity(story) + deliveryComplexity(story) + stepsComplexity(story.steps);

function stepsComplexity(steps: readonly AuthoredStep[]): number {
  let sum = 0;
  let latestUs = 0;
  for (const step of steps) {
    // A reader has to think of a repeated step as often as it happens.
    const times = 'every' in step ? step.times : 1;
    const verb = verbOf(step);
    const weight = verb === 'expect' || verb === 'waitFor' ? EXPECTATION : verbRecords[verb].weight;
    sum += times * STEP + weight + momentComplexity(step) + actionComplexity(step);
    if (!('at' in step)) continue;
    const us = micros(step.at);
    if (us < latestUs) sum += 2; // Read out of its turn.
    latestUs = Math.max(latestUs, us);
  }
  return sum;
}

function momentComplexity(step: AuthoredStep): number {
  if ('at' in step) {
    const placed = step.behind === undefined ? 0 : 8 + sizeOf(step.behind);
    return timeComplexity(micros(step.at)) + placed;
  }
  // A step that follows another one moves when that one is removed.
  if ('then' in step) return 20 + spanComplexity(step.then);
  if ('every' in step)
    return 200 + spanComplexity(step.every) + spanComplexity(step.from) + sizeOf(step.times);
  const when = 'when' in step ? step.when : (readOccurrence(step.after) ?? { event: '' });
  const { event, by, nth = 1, ...fields } = when;
  const narrowed = Object.keys(fields).length * 2 + (by === undefined ? 0 : 1);
  const wait = step.wait === undefined ? 0 : 2 + spanComplexity(step.wait);
  return (
    12 + narrowed + (nth === 1 ? 0 : 1 + sizeOf(nth)) + wait + ('when' in step ? 2 : 0) + event.length / 100
  );
}

/** A time of the run: whole seconds and early times are best. */
function timeComplexity(us: number): number {
  let decimals = 6;
  for (let rest = us; decimals > 0 && rest % 10 === 0; rest /= 10) decimals--;
  // A time in milliseconds does not say why the step happens then; an event would.
  return decimals * 3 + (decimals > 2 ? 6 : 0) + digitsOf(us) + us / 2_000_000;
}

/** A duration: its digits count, its unit does not. */
function spanComplexity(time: string | undefined): number {
  if (time === undefined) return 0;
  const us = micros(time);
  return 1 + digitsOf(us) * 2 + us / 2_000_000;
}

/** The number of significant digits: 1 for 20, 3 for 0.125. */
const digitsOf = (value: number): number => String(value).replace(/0+$/, '').length;

/** 0 for 1, and one more with each doubling. */
function sizeOf(value: number): number {
  let size = 0;
  for (let rest = value; rest > 1; rest /= 2) size++;
  return size + digitsOf(value) / 10;
}

function actionComplexity(step: AuthoredStep): number {
  const verb = verbOf(step);
  const { [verb]: object, ...more } = actionIn(step);
  let sum = verb === 'write' ? writeComplexity(object as object) : objectComplexity(object);
  for (const [key, value] of Object.entries(more)) {
    if (value === undefined) continue;
    if (key === 'unsynced') sum += value === 'lost' ? 2 : value === 'prefix' ? 6 : 12;
    else if (key === 'for' || key === 'down' || key === 'up' || key === 'apart')
      sum += 2 + spanComplexity(value as string);
    else if (key === 'latency') sum += latencyComplexity(value as AuthoredLatency);
    else sum += 3 + wordsIn(value);
  }
  return sum;
}

function writeComplexity(write: object): number {
  let sum = 0;
  for (const [key, value] of Object.entries(write)) {
    if (key === 'through') sum += objectComplexity(value);
    else if (key === 'path' || key === 'value') sum += String(value).length - 1;
    else if (value !== undefined) sum += 2 + (typeof value === 'number' ? sizeOf(value) : 1);
  }
  return sum;
}

/** Ids are clear. For a word, the reader must find out which server it means. */
function objectComplexity(object: unknown): number {
  if (typeof object === 'number') return 0;
  if (object === 'all') return 1;
  if (typeof object === 'string') return 4;
  if (Array.isArray(object)) return object.reduce<number>((sum, one) => sum + 1 + objectComplexity(one), 0);
  if (typeof object !== 'object' || object === null) return 0;
  return Object.entries(object).reduce(
    (sum, [key, value]) =>
      sum + (key === 'through' ? objectComplexity(value as AuthoredTarget) : 1 + wordsIn(value)),
    0,
  );
}

/** The letters of a text, as a fraction of a letter each. */
const wordsIn = (value: unknown): number => `${JSON.stringify(value)}`.length / 10;

function ensembleComplexity({ ensemble }: Scenario): number {
  const { servers, zooCfg, variants = [], ...settings } = ensemble;
  const listed = listServers(ensemble);
  const plain =
    zooCfg === undefined && listed.every((server, index) => isPlain(server) && server.id === index + 1);
  let sum = listed.length * SERVER + (plain ? 0 : 30) + variants.length * 60;
  if (zooCfg !== undefined) sum += 200;
  if (typeof servers !== 'number') sum += 5 + listed.reduce((all, server) => all + wordsIn(server), 0);
  for (const [key, value] of Object.entries(settings))
    if (value !== undefined)
      sum += (key === 'clients' ? 5 : 60) + (typeof value === 'number' ? sizeOf(value) : wordsIn(value));
  return sum;
}

export const idsIn = (list: unknown): readonly number[] =>
  [list].flat().filter((id) => typeof id === 'number');

/** @returns How many voters are missing to three, where there are fewest, if each change takes effect. */
export function missingVoters({ ensemble, steps }: Scenario): number {
  if (!isServerList(ensemble)) return 0;
  const listed = listServers(ensemble).flatMap(({ id, role }) => (role === 'observer' ? [] : id));
  let voters = others(listed, idsIn(ensemble.observers));
  let fewest = voters.length;
  for (const { members = voters, add, remove, observers } of steps.flatMap((step) =>
    'reconfig' in step ? step.reconfig : [],
  )) {
    voters = others([...new Set([members, add].flatMap(idsIn))], [remove, observers].flatMap(idsIn));
    fewest = Math.min(fewest, voters.length);
  }
  return Math.max(0, 3 - fewest);
}

const isPlain = (server: object): boolean => Object.keys(server).length === 1;

/** A random delay is harder to follow than a constant one, even if it is the default and not in the story. */
function deliveryComplexity({ network = {}, disk = {}, handOver, seed, decisions = [] }: Scenario): number {
  let sum = network.latency === undefined ? 140 : latencyComplexity(network.latency);
  if (network.giveUp !== undefined) sum += 20 + spanComplexity(network.giveUp);
  for (const { latency } of network.links ?? []) sum += 40 + latencyComplexity(latency);
  sum += disk.sync === undefined ? 140 : latencyComplexity(disk.sync);
  for (const latency of [disk.append, disk.write, disk.save, handOver])
    if (latency !== undefined) sum += 10 + latencyComplexity(latency);
  if (seed !== undefined && seed !== '1') sum += 10 + seed.length;
  for (const line of decisions) sum += 15 + line.length / 10 + digitsIn(line);
  return sum;
}

/** Digits of the value: `1→3 ACK #2: 676us` has three. */
const digitsIn = (line: string): number =>
  line.slice(line.lastIndexOf(':')).replace(/\D|0+(?=\D*$)/g, '').length;

function latencyComplexity(latency: AuthoredLatency): number {
  if (typeof latency !== 'string') return 160;
  if (latency === 'normal') return 2;
  return latency.includes('..') ? 150 : 5 + digitsOf(micros(latency));
}
