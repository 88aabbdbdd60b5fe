/**
 * Simpler replacements for a step, the simplest first: less of the same fault, or a simpler fault. Its moment
 * stays.
 */
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { duration } from '../../scenarios/text/format.ts';
import {
  actionIn,
  changed,
  type Fields,
  momentIn,
  stepOf,
  type Verb,
  verbOf,
} from '../../scenarios/story/parts.ts';
import { roundedSpans, smaller } from './roundNumbers.ts';
import type { ObservedFault } from './observedRun.ts';
import { faultRecords, isFaultVerb, takes } from '../../scenarios/story/verbs/faults.ts';

/**
 * @param happened - The faults that the step caused.
 * @param servers - All ids.
 * @returns Lists of steps, each of which may replace it.
 */
export function* simplerFaults(
  step: AuthoredStep,
  happened: readonly ObservedFault[],
  servers: readonly number[],
): Iterable<readonly AuthoredStep[]> {
  const moment = momentIn(step);
  for (const actions of simplerActions(step, happened, servers))
    yield actions.map((one) => stepOf(moment, one));
}

function* simplerActions(
  step: AuthoredStep,
  happened: readonly ObservedFault[],
  servers: readonly number[],
): Iterable<readonly Fields[]> {
  const action = actionIn(step);
  const verb = verbOf(step);
  for (const one of withIds(action, verb, happened)) yield [one];
  // Nothing has happened yet that it could end.
  if (verb === 'settle' && 'at' in step && step.at === '0s') yield [{ start: action[verb] }];
  const { [verb]: object, ...values } = action;
  if (isFaultVerb(verb))
    for (const one of faultRecords[verb].simpler(object, values, servers)) yield [changed(one, {})];
  for (const one of fewerTargets(action, verb, servers)) yield [one];
  for (const one of lessSaid(action, verb)) yield [one];
  for (const key of ['for', 'apart', 'down', 'up', 'jump'])
    if (typeof action[key] === 'string')
      for (const time of roundedSpans(micros(String(action[key]).replace('-', ''))))
        yield [{ ...action, [key]: `${String(action[key]).startsWith('-') ? '-' : ''}${duration(time)}` }];
}

/** Ids in place of words such as `leader`. */
function* withIds(action: Fields, verb: Verb, happened: readonly ObservedFault[]): Iterable<Fields> {
  const fault = happened[0]?.fault as Fields | undefined;
  if (fault === undefined || !JSON.stringify(action[verb]).includes('"')) return;
  const { process, from, to, between, sides, about, through, among } = fault;
  const object = action[verb];
  if (typeof object === 'string' && typeof process === 'number') yield { ...action, [verb]: process };
  if (typeof object === 'string' && verb === 'bridge') yield { ...action, [verb]: through, among };
  if (verb === 'partition') yield { ...action, [verb]: sides };
  if (Array.isArray(object) && from !== undefined) yield { ...action, [verb]: [from, to] };
  if (Array.isArray(object) && Array.isArray(between)) yield { ...action, [verb]: between };
  if (typeof object === 'object' && object !== null && typeof about === 'number')
    yield { ...action, [verb]: { ...object, through: about } };
}

/** Fewer of the named servers. */
function* fewerTargets(action: Fields, verb: Verb, servers: readonly number[]): Iterable<Fields> {
  const object = action[verb];
  const listed = object === 'all' && verb !== 'heal' ? servers : object;
  const isPair = takes(verb, 'pair');
  if (Array.isArray(listed) && verb === 'partition') {
    const sides = listed as readonly (readonly unknown[])[];
    // All servers on one of two sides, none on both.
    if (sides.length > 2)
      for (const side of sides)
        yield { ...action, [verb]: [side, sides.filter((one) => one !== side).flat()] };
    const named = new Set<unknown>();
    const once = sides.map((side) => side.filter((id) => !named.has(id) && named.add(id)));
    yield { ...action, [verb]: once.filter((side) => side.length > 0) };
    return;
  }
  if (!Array.isArray(listed) || isPair) return;
  for (const one of listed as readonly unknown[]) yield { ...action, [verb]: one };
  for (const one of listed as readonly unknown[]) {
    const left = (listed as readonly unknown[]).filter((other) => other !== one);
    yield { ...action, [verb]: left.length === 1 ? left[0] : left };
  }
}

/** Optional fields removed, and smaller numbers. */
function* lessSaid(action: Fields, verb: Verb): Iterable<Fields> {
  const { [verb]: object, ...more } = action;
  yield { [verb]: object };
  for (const key of Object.keys(more)) {
    yield changed(action, { [key]: undefined });
    const value = more[key];
    if (typeof value === 'number') for (const less of smaller(value)) yield { ...action, [key]: less };
    if (key === 'operations' && Array.isArray(value))
      for (const one of value) yield { ...action, [key]: [one] };
    if (key === 'message' && typeof value === 'object' && value !== null)
      for (const field of Object.keys(value).filter((one) => one !== 'type'))
        yield { ...action, [key]: changed(value, { [field]: undefined }) };
    if (key === 'latency') for (const latency of ['10ms', '100ms', '1s']) yield { ...action, [key]: latency };
  }
  if (verb === 'clock') for (const rate of [2, 0.5]) yield { ...action, rate };
  // A znode that expires is a poor example of a loss.
  if (verb === 'create' && typeof object === 'object' && object !== null && 'ttl' in object)
    yield { ...action, create: changed(object as Fields, { ttl: undefined }) };
  if (typeof object === 'object' && object !== null && 'through' in object)
    for (const request of simplerRequest(object)) yield { ...action, [verb]: request };
}

function* simplerRequest(request: Fields): Iterable<Fields> {
  const { path, value, through } = request;
  const plain = changed({ through }, { path, value });
  yield changed(plain, {
    path: path === undefined ? undefined : '/x',
    value: value === undefined ? undefined : '1',
  });
  yield plain;
  for (const key of ['session', 'window', 'client', 'count']) yield changed(request, { [key]: undefined });
  if (path !== undefined) yield { ...request, path: '/x' };
  if (value !== undefined) yield { ...request, value: '1' };
  for (const key of ['count', 'window', 'client'])
    if (typeof request[key] === 'number')
      for (const less of smaller(request[key])) yield { ...request, [key]: less };
}
