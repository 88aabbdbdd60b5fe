/** The targets of a fault: processes, words, and groups. */
import type { ProcessId } from '../actor.ts';
import type { Fault, Target } from './fault.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { unboxed } from '../data/unboxed.ts';

/** The fields of faults that hold targets, or lists of them, in the order in which they are resolved. No fault has fields of both lists. */
const OF_PROCESS = ['process', 'about'] as const;
const OF_LINKS = ['from', 'to', 'between', 'sides', 'through', 'among', 'processes', 'apart'] as const;

export type Field = (typeof OF_PROCESS | typeof OF_LINKS)[number];
export type Targets = Target | readonly Targets[];
export type Fields = Pick<Fault, 'kind'> & Partial<Record<Field, Targets>>;

export const fieldsOf = ({ process }: Fields): readonly Field[] =>
  process === undefined ? OF_LINKS : OF_PROCESS;

export const REST = 'the rest';

/** Those of these processes that the last faults have spared. Before any fault, the protocol resolves `the rest`. */
export const restOf = (ids: readonly ProcessId[]): Target => `${REST} of ${ids.join()}`;

/** Those of these processes that the same fault does not name otherwise. */
export const othersOf = (ids: readonly ProcessId[]): Target => `the others of ${ids.join()}`;

/** @returns Whether a word of a resolved fault fits no process. */
export function hasUnresolved(fault: Fault): boolean {
  const fields: Fields = fault;
  return fieldsOf(fault).some((field) => fields[field] !== 'all' && hasWord(fields[field] ?? 0));
}

/** @returns All that a fault names, in the order of its fields. */
export function targetsIn(fault: Fault): readonly Target[] {
  const fields: Fields = fault;
  const all: Target[] = [];
  for (const field of fieldsOf(fault)) collect(fields[field], all);
  return all;
}

/** `flatMap` takes ten times as long. */
function collect(targets: Targets | undefined, all: Target[]): void {
  if (typeof targets === 'object') for (const one of targets) collect(one, all);
  else if (targets !== undefined) all.push(targets);
}

/** @returns The process of this number, if there is one. */
export const knownProcess = (world: AnyWorld, target: Target): ProcessId | null =>
  typeof target === 'number' && world.processes[target] !== undefined ? unboxed(target) : null;

export const hasWord = (targets: Targets): boolean =>
  typeof targets === 'string' || (typeof targets === 'object' && targets.some(hasWord));
