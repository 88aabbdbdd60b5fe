/** Whom the targets of a fault stand for: found out once, when it happens. */
import type { ProcessId } from '../actor.ts';
import { assert } from '../assert.ts';
import { Backlog } from '../data/backlog.ts';
import { equalValues } from '../data/equalValues.ts';
import { merged } from '../data/merged.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { drawBelow } from '../randomness/random.ts';
import { type Fault, hindranceOf, isEnd, type Target, type TimedFault } from './fault.ts';
import { isIdle } from './idleFaults.ts';
import {
  type Field,
  type Fields,
  fieldsOf,
  hasUnresolved,
  hasWord,
  REST,
  type Targets,
  targetsIn,
} from './targets.ts';

/** `the rest of 1,2,3`: see `restOf` and `othersOf`. */
const GROUP = /^(the rest|the others) of ([\d,]*)/;
/** In these fields a group makes one fault for each of its processes. In a list it adds them, and elsewhere one of them is drawn. */
const FOR_EACH: readonly Field[] = ['process', 'from', 'to', 'between'];

const isOthers = (target: Target): boolean => typeof target === 'string' && target.startsWith('the others');
const isRest = (target: Target): boolean => typeof target === 'string' && target.startsWith(REST);
const namedBy = (fault: Fault): readonly Target[] =>
  fault.kind === 'settle' ? fault.processes : targetsIn(fault);
const numbersIn = (fault: Fault): readonly ProcessId[] =>
  namedBy(fault).filter((target) => typeof target === 'number');

type Duration = TimedFault['$for'];

/**
 * @returns The fault with numbers in the place of its words; a word that fits no process stays. Where several processes fit, one is drawn.
 * Words of one fault stand for different processes, if there are enough.
 */
export function resolveTargets(world: AnyWorld, asked: Fault, duration: Duration): readonly Fault[] {
  const named = withWords(world, asked, duration);
  if (hindranceOf(named) !== 'nothing' && !isEnd(named) && !targetsIn(named).some(isRest))
    noteHit(world, named);
  if (!hasUnresolved(named)) return [named];
  return withGroups(world, withGroups(world, [named], isRest, duration), isOthers, duration);
}

function withWords(world: AnyWorld, fault: Fault, duration: Duration): Fault {
  let fields: Fields = fault;
  for (const field of fieldsOf(fault)) {
    const targets = fields[field];
    if (targets === undefined || !hasWord(targets) || (field === 'between' && targets === 'all')) continue;
    if (fields === fault) fields = merged(fault, {});
    const taken = new Set(field === 'process' ? hitAtOnce(world, fault) : numbersIn(fields as Fault));
    const resolve = (inner: Targets): Targets => {
      if (typeof inner === 'object') return inner.map(resolve);
      if (typeof inner === 'number' || GROUP.test(inner)) return inner;
      const [word = ''] = inner.split('/');
      const [id] = once(world, inner, duration, () => resolveWord(world, fault, field, word, taken));
      return id ?? word;
    };
    fields[field] = resolve(targets);
  }
  return fields as Fault;
}

/** A target with a name is resolved only once for each repetition of a fault and its end. */
function once(
  world: AnyWorld,
  target: string,
  duration: Duration,
  find: () => readonly ProcessId[],
): readonly ProcessId[] {
  if (!target.includes('/')) return find();
  const earlier = world.hits.byName[target] ?? [];
  const known = typeof duration === 'number' ? undefined : earlier[0];
  const found = known ?? find();
  const open = duration === 'over' ? earlier.slice(1) : known === undefined ? [...earlier, found] : earlier;
  world.hits = { ...world.hits, byName: { ...world.hits.byName, [target]: open } };
  return found;
}

function meantBy(world: AnyWorld, word: string): readonly ProcessId[] {
  const meant = world.setting.actor.resolve?.(word, world.states());
  assert(meant !== undefined, 'a symbolic target is a word that the protocol knows');
  return meant;
}

const drawn = (world: AnyWorld, { kind }: Fault, ids: readonly ProcessId[]): ProcessId | undefined =>
  ids.length <= 1 ? ids[0] : ids[drawBelow(world.streams.ownOfTargets(kind, world.token), ids.length)];

/** @param taken - Processes that the fault already names. */
function resolveWord(
  world: AnyWorld,
  fault: Fault,
  field: Field,
  word: string,
  taken: Set<ProcessId>,
): readonly ProcessId[] {
  const meant = meantBy(world, word);
  const free = meant.filter((id) => !taken.has(id));
  const candidates = field === 'among' ? free : meant;
  const first = drawn(world, fault, candidates);
  const found = first !== undefined && taken.has(first) ? (drawn(world, fault, free) ?? first) : first;
  const now =
    found === undefined
      ? undefined
      : (world.decisions?.choose(`target ${fault.kind} ${word}`, candidates, found, world.nowUs) ?? found);
  const chosen = (field === 'process' ? stoppedAs(world, fault, word, now) : undefined) ?? now;
  if (chosen === undefined) return [];
  taken.add(chosen);
  if (field === 'process') {
    const { byWord } = world.hits;
    const earlier = (byWord[word] ?? []).filter((id) => id !== chosen);
    world.hits = { ...world.hits, byWord: { ...byWord, [word]: [chosen, ...earlier] } };
  }
  return [chosen];
}

/** A fault that needs a stopped process means the one that this word has stopped: another has its role by now. */
function stoppedAs(world: AnyWorld, fault: Fault, word: string, now?: ProcessId): ProcessId | undefined {
  if (fault.kind !== 'start' && fault.kind !== 'resume' && fault.kind !== 'disk') return undefined;
  const isDown = (id: ProcessId): boolean => world.processes[id]?.state === null;
  const acts = (process: ProcessId): boolean =>
    fault.kind === 'start' ? isDown(process) : !isIdle(world, { ...fault, process });
  if (now !== undefined && acts(now)) return undefined;
  return world.hits.byWord[word]?.find((id) => acts(id) && (fault.kind === 'resume' || isDown(id)));
}

/** A step that names several processes is one fault for each. @returns Those that the same fault has hit at this instant. */
function hitAtOnce({ hits, nowUs }: AnyWorld, fault: Fault): readonly ProcessId[] {
  const same = (other: Fault): boolean => equalValues({ ...other, process: 0 }, { ...fault, process: 0 });
  return hits.atUs === nowUs ? hits.faults.toJSON().filter(same).flatMap(numbersIn) : [];
}

function noteHit(world: AnyWorld, fault: Fault): void {
  const before = world.hits.atUs === world.nowUs ? world.hits.faults : Backlog.empty<Fault>();
  world.hits = { ...world.hits, atUs: world.nowUs, faults: before.push(fault) };
}

/** Of a partition whose sides are all named, the largest is not hit. */
function hitBy(fault: Fault): readonly Target[] {
  if (fault.kind !== 'partition' || targetsIn(fault).some(isOthers)) return targetsIn(fault);
  return fault.sides
    .toSorted((a, b) => b.length - a.length)
    .slice(1)
    .flat();
}

function membersOf(world: AnyWorld, fault: Fault, group: string, duration: Duration): readonly ProcessId[] {
  const all = (GROUP.exec(group)?.[2] ?? '').split(',').map(Number);
  if (isOthers(group)) {
    const named = namedBy(fault).filter((target) => !isOthers(target));
    return hasWord(named) ? [] : all.filter((id) => !named.includes(id));
  }
  return once(world, group, duration, () => {
    const hit = world.hits.faults.toJSON().flatMap(hitBy);
    const spared = all.filter((id) => !hit.includes(id));
    const isSome = spared.length > 0 && spared.length < all.length;
    return isSome ? spared : meantBy(world, REST).filter((id) => all.includes(id));
  });
}

function withGroups(
  world: AnyWorld,
  faults: readonly Fault[],
  isGroup: typeof isRest,
  duration: Duration,
): readonly Fault[] {
  return faults.flatMap((fault) => {
    const group = targetsIn(fault).find(isGroup);
    if (typeof group !== 'string') return [fault];
    const members = membersOf(world, fault, group, duration);
    const fields: Fields = fault;
    const has = (targets: Targets = []): boolean =>
      typeof targets === 'object' ? targets.some((one) => has(one)) : targets === group;
    const field = fieldsOf(fault).find((one) => has(fields[one])) ?? 'process';
    const put = (targets: Targets, ids: readonly Target[]): Targets => {
      if (typeof targets !== 'object') return targets === group ? (ids[0] ?? REST) : targets;
      return targets.flatMap((one): readonly Targets[] => (one === group ? ids : [put(one, ids)]));
    };
    const having = (ids: readonly Target[]): Fault => ({ ...fault, [field]: put(fields[field] ?? [], ids) });
    if (members.length === 0) return [having([REST])];
    if (FOR_EACH.includes(field)) return members.map((id) => having([id]));
    if (typeof fields[field] === 'object') return [having(members)];
    const running = members.filter((id) => world.processes[id]?.state !== null);
    return [having([drawn(world, fault, running) ?? REST])];
  });
}
