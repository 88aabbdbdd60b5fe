/** The error about an argument of a library function: its callers may have no type check. */
import { ScenarioError } from './scenarioError.ts';

/** @param of - The function; may be empty. @param expected - As code. */
export const wrongArgument = (of: string, key: string, expected: string, value: unknown): ScenarioError =>
  new ScenarioError([], { id: 'option.wrong', params: { of, key, expected, found: described(value) } });

/** @throws ScenarioError unless the value is an object with this field. */
export function requireField(of: string, key: string, value: unknown, field: string): void {
  if (typeof value !== 'object' || value === null || !(field in value))
    throw wrongArgument(of, key, `{ ${field}: … }`, value);
}

const TEXT_MAX = 80;
const ITEMS_MAX = 5;

/** @returns A value as code, in one short line. */
export function described(value: unknown): string {
  if (typeof value === 'string')
    return JSON.stringify(value.length > TEXT_MAX ? `${value.slice(0, TEXT_MAX)}…` : value);
  if (typeof value === 'function') return '(…) => …';
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Promise) return 'Promise';
  if (!Array.isArray(value)) return '{ … }';
  const items = value.slice(0, ITEMS_MAX).map((one) => (Array.isArray(one) ? '[…]' : described(one)));
  return `[${[...items, ...(value.length > ITEMS_MAX ? ['…'] : [])].join(', ')}]`;
}
