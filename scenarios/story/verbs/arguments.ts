/** What follows the verb of a fault of servers, and the fields that verbs of several groups have. */
import type { Latency, Target } from '../../../sim/index.ts';
import type { AuthoredLatency, AuthoredTarget, AuthoredTargets, Time } from '../authored/values.ts';
import * as parts from '../intervention/parts.ts';
import { membersOf, pairOf, targetOf, targetsOf } from '../resolve/targets.ts';
import { latencyOr } from '../shape/latencyShape.ts';
import { either, integer, listOf, word } from '../shape/shape.ts';
import { toLatency } from '../syntax/latencyText.ts';
import { readTime } from '../syntax/time.ts';
import { SERVER_ID_MAX, symbolicTargets } from '../words/vocabulary.ts';
import { type Argument, bare, field, placed, required } from './record.ts';

export const serverId = integer(0, SERVER_ID_MAX);
export const serverIds = listOf(serverId, 1, SERVER_ID_MAX);
export const target = either(serverId, word('word', symbolicTargets));
const someTargets = listOf(target, 1, SERVER_ID_MAX);
export const allWord = word('word', ['all']);

export const servers: Argument<AuthoredTargets, readonly Target[]> = {
  kind: 'servers',
  shape: either(serverId, word('word', [...symbolicTargets, 'all']), someTargets),
  written: placed(parts.servers),
  resolve: (targets, { cast, path, verb }) => targetsOf(targets, cast, [...path, verb]),
};

export const idsPart = (key: string): parts.Part => ({ ...parts.servers(key), usage: 'IDS' });

export const ids: typeof servers = { ...servers, kind: 'ids' };

export const members: Argument<readonly AuthoredTarget[] | 'all' | 'the rest' | 'rest', readonly Target[]> = {
  ...servers,
  kind: 'members',
  shape: either(word('word', ['all', 'the rest', 'rest']), someTargets),
  resolve: (targets, { cast, path, verb }) => membersOf(targets, cast, [...path, verb]),
};

export const server: Argument<AuthoredTarget, Target> = {
  kind: 'server',
  shape: target,
  written: placed(parts.server),
  resolve: (one, { cast, path, verb }) => targetOf(one, cast, [...path, verb]),
};

export type Pair = readonly [AuthoredTarget, AuthoredTarget];

export const pair: Argument<Pair, { readonly from: Target; readonly to: Target }> = {
  kind: 'pair',
  shape: listOf(target, 2, 2),
  written: placed(parts.pair),
  resolve: (two, { cast, path, verb }) => pairOf(two, cast, [...path, verb]),
};

export const latency = required(
  field<AuthoredLatency>({
    shape: latencyOr('normal'),
    written: placed(parts.latency),
    description: 'The new latency. The value normal restores the original latency.',
  }),
);

/** @returns Null for `normal`. */
export const latencyOf = (authored: AuthoredLatency): Latency | null =>
  authored === 'normal' ? null : toLatency(authored);

export function signedMicros(text: Time): number {
  const us = readTime(text);
  if (typeof us !== 'number') throw new TypeError('times are checked before they are converted');
  return us;
}

export const refuse = field<boolean>({
  shape: { kind: 'boolean' },
  written: bare(parts.flag),
  description:
    'If true, the firewall refuses connections with a reset. By default it drops their packets silently.',
});
