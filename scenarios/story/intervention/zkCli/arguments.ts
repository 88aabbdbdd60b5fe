/** What the arguments of zkCli's commands mean, for the shell and for steps. Each function throws as `readTyped` does. */
import type { Bytes } from '../../../../model/index.ts';
import { bytesOf } from '../../../../model/znodes/wire/utf8.ts';
import { ScenarioError } from '../../../text/mistakes/scenarioError.ts';
import { clip } from '../../syntax/time.ts';
import { unlessThrown } from '../../../../sim/data/thrown.ts';
import { CommandError, refuseSurplus, type Typed } from './parse.ts';

const TTL_MS_MAX = 1_099_511_627_775;

/** @returns The whole number that is the value of an option; `otherwise` without that option. */
export const numberOf = (typed: Typed, option: string, otherwise: number): number =>
  integerIn(typed.valueOf(option) ?? String(otherwise), option);

function integerIn(text: string, option: string): number {
  const value = Number(text);
  if (/^[+-]?\d{1,10}$/.test(text) && value === (value | 0)) return value;
  throw new CommandError(`-${option} argument must be an int value`);
}

/** @param last - In release 3.4 the version is the last argument. @returns −1 for any version. */
export function versionOf(typed: Typed, last: string | undefined): number {
  if (last === undefined) return numberOf(typed, 'v', -1);
  if (typed.has('v') || !/^[+-]?\d+$/.test(last)) refuseSurplus(last, typed.usage);
  return integerIn(last, 'v');
}

/** @returns The data of `set`. */
export function dataOf({ arguments: [, text = ''], has }: Typed): Bytes {
  if (!has('b') || text === '') return bytesOf(text);
  const bytes = unlessThrown(SyntaxError, () => Uint8Array.fromBase64(text));
  if (bytes === null)
    throw new ScenarioError([], { id: 'intervention.base64', params: { found: clip(text) } });
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
}

export function watchModeOf(typed: Typed): 'persistent' | 'recursive' {
  const mode = (typed.valueOf('m') ?? 'PERSISTENT_RECURSIVE').toUpperCase();
  if (mode !== 'PERSISTENT' && mode !== 'PERSISTENT_RECURSIVE') throw new CommandError('', typed.usage);
  return mode === 'PERSISTENT' ? 'persistent' : 'recursive';
}

/** @returns What `create` makes. */
export function kindOf(typed: Typed) {
  const [isEphemeral, isSequential, isContainer] = ['e', 's', 'c'].map(typed.has);
  if (isContainer && (isEphemeral || isSequential))
    throw new CommandError(
      '-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.',
    );
  const ttl = typed.valueOf('t');
  if (ttl === null) {
    if (isContainer) return { mode: 'container', ttlMs: 0 } as const;
    if (isEphemeral) return { mode: isSequential ? 'ephemeralSequential' : 'ephemeral', ttlMs: 0 } as const;
    return { mode: isSequential ? 'sequential' : 'persistent', ttlMs: 0 } as const;
  }
  if (!/^[+-]?\d{1,18}$/.test(ttl)) throw new CommandError('-t argument must be a long value');
  if (isEphemeral) throw new CommandError('TTLs cannot be used with Ephemeral znodes');
  if (isContainer) throw new CommandError('TTLs cannot be used with Container znodes');
  const ttlMs = Number(ttl);
  if (ttlMs <= 0 || ttlMs > TTL_MS_MAX)
    throw new CommandError(`ttl must be positive and cannot be larger than: ${TTL_MS_MAX}`);
  return { mode: isSequential ? 'ttlSequential' : 'ttl', ttlMs } as const;
}
