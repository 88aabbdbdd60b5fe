/** Keys that can keep an ensemble from working, and that are neither followed nor known to be harmless. */
import { type Notice, notice } from '../notices.ts';
import { hostOf, serverOf, type SourcedLine } from '../sourced.ts';
import type { Field } from './yamlFields.ts';

/** For each key, whether its value is followed or harmless. */
export type KeyRules = Readonly<Record<string, (value: Field) => boolean>>;

export const always = (keys: string): KeyRules =>
  Object.fromEntries(
    keys
      .trim()
      .split(/\s+/)
      .map((key) => [key, () => true]),
  );

const isEmpty = ({ value }: Field): boolean =>
  /^(?:null|false|""|\[\]|\{\})$/.test(JSON.stringify(value ?? null));

export function otherKeys(entries: Field['entries'], rules: KeyRules): readonly Notice[] {
  const open = entries.filter(
    ([key, value]) =>
      !key.startsWith('x-') &&
      !isEmpty(value) &&
      !(Object.hasOwn(rules, key) && rules[key]?.(value) === true),
  );
  const names = [...new Set(open.map(([key]) => key))];
  return open.slice(0, 1).map(([, { place }]) => notice('unsimulated', place, 'unknownKeys', { names }));
}

export const listedHosts = (lines: readonly SourcedLine[] | null): readonly string[] =>
  (lines ?? []).filter((line) => serverOf(line) !== null).map((line) => hostOf(line).toLowerCase());

/** With less, the JVM may be killed before it serves. */
const MEMORY_MIN = 128_000_000;

/** @param size - Such as `512m` or `1Gi`. @returns NaN for any other text. */
export function bytesOf(size: string): number {
  const [, count, unit = ''] = /^([\d.]+)\s*([kmgt]?)i?b?$/i.exec(size) ?? [];
  return (
    Number(count) * ({ k: 0x400, m: 0x10_0000, g: 0x4000_0000, t: 0x100_0000_0000 }[unit.toLowerCase()] ?? 1)
  );
}

export const isEnoughMemory = ({ text }: Field): boolean =>
  text === '' || bytesOf(text) === 0 || bytesOf(text) >= MEMORY_MIN;
