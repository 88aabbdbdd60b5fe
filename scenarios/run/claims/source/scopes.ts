/** The variables that the source of a claim can name. */
import { variantsOf } from '../types/types.ts';
import { constant, either, memberOf, type Scope, UNKNOWN, type Value } from './values.ts';

export const inside = (parent: Scope): Scope => ({ ...parent, variables: new Map(), parent });

const scopeOf = (name: string, scope: Scope | null): Scope | null =>
  scope === null || scope.variables.has(name) ? scope : scopeOf(name, scope.parent);

/** @returns Null if no scope has it, or the closure cannot be read. */
export function variableOf(name: string, scope: Scope): Value | null {
  const own = scopeOf(name, scope)?.variables.get(name);
  if (own !== undefined) return own;
  if (name === 'undefined') return constant(undefined);
  // `console.assert` only prints.
  if (name === 'console') return constant({});
  const holder = scope.outer.find((variables) => name in variables);
  if (holder === undefined) return null;
  return scope.syntax.changed.has(name) ? UNKNOWN : memberOf(constant(holder), name);
}

/** A variable that gets a server or a transaction, as in a loop that looks for one, is taken to hold one. A word may also be a mark of the user's. */
export function assign(name: string, value: Value, scope: Scope): void {
  const variables = scopeOf(name, scope)?.variables;
  const before = variables?.get(name);
  const isObject = value.is === 'given' && variantsOf(value.types).length > 0;
  const known = before?.is === 'given' ? either(before, value) : either(value, constant(null));
  variables?.set(name, isObject ? either(known, constant(undefined)) : UNKNOWN);
}
