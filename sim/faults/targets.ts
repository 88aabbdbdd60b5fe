/** Whom the targets of a fault stand for: found out once, when it happens. */
import type { ProcessId } from '../actor.ts';
import { assert } from '../assert.ts';
import type { Fault, FaultKind, Target } from './fault.ts';
import { drawBelow } from '../randomness/random.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { unboxed } from '../data/unboxed.ts';
import { merged } from '../data/merged.ts';

/** The fields of faults that hold targets, or lists of them, in the order in which they are resolved. No fault has fields of both lists. */
const OF_PROCESS = ['process', 'about'] as const;
const OF_LINKS = ['from', 'to', 'between', 'sides', 'through', 'among', 'processes', 'apart'] as const;

type Field = (typeof OF_PROCESS | typeof OF_LINKS)[number];
type Targets = Target | readonly Targets[];
type Fields = Pick<Fault, 'kind'> & Partial<Record<Field, Targets>>;

/**
 * @returns The fault with numbers in the place of its words; a word that fits no process stays. Where several processes fit, one is drawn.
 * Words of one `among` stand for different processes.
 */
export function resolveTargets(world: AnyWorld, fault: Fault): Fault {
  let fields: Fields = fault;
  for (const field of fields.process === undefined ? OF_LINKS : OF_PROCESS) {
    const targets = fields[field];
    if (targets === undefined || !hasWord(targets) || (field === 'between' && targets === 'all')) continue;
    const taken = field === 'among' ? new Set(numbersIn([targets, fields.through ?? []])) : null;
    if (fields === fault) fields = merged(fault, {});
    fields[field] = resolve(world, fault.kind, targets, taken);
  }
  return fields as Fault;
}

/** @returns Whether a word of a resolved fault fits no process. */
export function hasUnresolved(fault: Fault): boolean {
  const fields: Fields = fault;
  return (fields.process === undefined ? OF_LINKS : OF_PROCESS).some(
    (field) => fields[field] !== 'all' && hasWord(fields[field] ?? 0),
  );
}

/** @returns All that a fault names, in the order of its fields. */
export function targetsIn(fault: Fault): readonly Target[] {
  const fields: Fields = fault;
  const flat = (targets: Targets = []): readonly Target[] =>
    typeof targets === 'object' ? targets.flatMap((one) => flat(one)) : [targets];
  return (fields.process === undefined ? OF_LINKS : OF_PROCESS).flatMap((field) => flat(fields[field]));
}

/** @returns The process of this number, if there is one. */
export const knownProcess = (world: AnyWorld, target: Target): ProcessId | null =>
  typeof target === 'number' && world.processes[target] !== undefined ? unboxed(target) : null;

const hasWord = (targets: Targets): boolean =>
  typeof targets === 'string' || (typeof targets === 'object' && targets.some(hasWord));

const numbersIn = (targets: Targets): readonly ProcessId[] => {
  if (typeof targets === 'object') return targets.flatMap(numbersIn);
  return typeof targets === 'number' ? [targets] : [];
};

/** @param taken - Processes that are already chosen; null where a process may be chosen twice. */
function resolve(world: AnyWorld, kind: FaultKind, targets: Targets, taken: Set<ProcessId> | null): Targets {
  if (typeof targets === 'number') return targets;
  if (typeof targets !== 'string') return targets.map((target) => resolve(world, kind, target, taken));
  const slash = targets.indexOf('/');
  if (slash < 0) return resolveWord(world, kind, targets, taken) ?? targets;
  const word = targets.slice(0, slash);
  const known = world.namedTargets[targets];
  if (known !== undefined) return known ?? word;
  const found = resolveWord(world, kind, word, taken);
  world.namedTargets = { ...world.namedTargets, [targets]: found };
  return found ?? word;
}

function resolveWord(
  world: AnyWorld,
  kind: FaultKind,
  word: string,
  taken: Set<ProcessId> | null,
): ProcessId | null {
  const meant = world.setting.actor.resolve?.(word, world.states());
  assert(meant !== undefined, 'a symbolic target is a word that the protocol knows');
  const candidates = taken === null ? meant : meant.filter((id) => !taken.has(id));
  const found =
    candidates.length <= 1
      ? candidates[0]
      : candidates[drawBelow(world.streams.ownOfTargets(kind, world.token), candidates.length)];
  if (found === undefined) return null;
  const chosen = world.decisions?.choose(`target ${kind} ${word}`, candidates, found, world.nowUs) ?? found;
  taken?.add(chosen);
  return chosen;
}
