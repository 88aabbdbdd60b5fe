/** Stories in which three clients send all kinds of requests for a few paths, while faults hit servers and clients. Their end is long and quiet. */
import type { Release, ServiceRequest } from '../../../model/index.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import type { Fault } from '../../../sim/index.ts';
import { CLIENT, type PlayedStory } from './playedStory.ts';
import { atMs, heal, starts, story } from './storyVerbs.ts';

const CLIENTS = [CLIENT + 1, CLIENT + 2, CLIENT + 3];
const PATHS = ['/a', '/a', '/a/b', '/a/b', '/a/b/c', '/d'];
const ODD_PATHS = ['/', '/zookeeper', '/zookeeper/config', '/zookeeper/x', '/a/', 'a', '/a//b', '/a/..'];

type Part = Extract<ServiceRequest, { readonly type: 'multi' }>['parts'][number];

const everyone = (perms: number) => [{ perms, scheme: 'world', id: 'anyone' }];

function drawPart(choices: RandomChoices, path: string): Part {
  const version = choices.pick([-1, -1, -1, 0, 0, 1, 2]);
  const creation = { path, data: choices.pick([null, '', 'x']), acl: everyone(31) };
  return choices.pick<Part>([
    { type: 'create', ...creation, flags: choices.pick([0, 0, 1, 2, 3]) },
    { type: 'create2', ...creation, flags: choices.pick([0, 0, 1]) },
    { type: 'createContainer', ...creation, flags: 4 },
    { type: 'setData', path, data: 'y', version },
    { type: 'setData', path, data: 'zz', version },
    { type: 'delete', path, version },
  ]);
}

function drawRequest(choices: RandomChoices, hasAcls: boolean): ServiceRequest {
  const drawPath = (): string => choices.pick(choices.chance(5) ? ODD_PATHS : PATHS);
  const path = drawPath();
  if (choices.chance(45)) return drawPart(choices, path);
  if (choices.chance(2)) return { type: 'closeSession' };
  if (choices.chance(50)) {
    const type = choices.pick(['exists', 'getData', 'getChildren', 'getChildren2'] as const);
    return { type, path, watch: choices.chance(70) };
  }
  const check = { type: 'check', path, version: choices.pick([-1, 0]) } as const;
  return choices.pick<ServiceRequest>([
    { type: 'multi', parts: [drawPart(choices, path), drawPart(choices, drawPath())] },
    { type: 'multi', parts: [check, drawPart(choices, path), drawPart(choices, path)] },
    { type: 'multiRead', parts: [{ type: choices.pick(['getData', 'getChildren'] as const), path }] },
    { type: choices.pick(['getACL', 'getAllChildrenNumber', 'sync'] as const), path },
    { type: 'getEphemerals', prefix: path },
    { type: 'addWatch', path, mode: choices.between(0, 1) },
    { type: choices.pick(['checkWatches', 'removeWatches'] as const), path, kind: choices.between(1, 5) },
    {
      type: 'setACL',
      path,
      acl: everyone(hasAcls ? choices.between(16, 31) : 31),
      version: choices.pick([-1, 0]),
    },
  ]);
}

/** @returns A fault, and what ends it. */
function drawFault(choices: RandomChoices, servers: readonly number[]): readonly [Fault, Fault] {
  const process = choices.pick([...servers, ...CLIENTS]);
  const link = { from: process, to: choices.pick([...servers, ...CLIENTS].filter((id) => id !== process)) };
  const ways = choices.pick(['one', 'both'] as const);
  const latency = { kind: 'constant', us: choices.between(5, 400) * 1_000 } as const;
  return choices.pick<readonly [Fault, Fault]>([
    [{ kind: 'kill', process }, starts(process)],
    [{ kind: 'powerOff', process, unsynced: 'prefix' }, starts(process)],
    [
      { kind: 'pause', process },
      { kind: 'resume', process },
    ],
    [{ kind: 'cut', ...link, ways }, heal],
    [
      { kind: 'loss', ...link, ways, lossPpm: 400_000 },
      { kind: 'loss', ...link, ways, lossPpm: 0 },
    ],
    [
      { kind: 'delay', ...link, ways, latency },
      { kind: 'delay', ...link, ways, latency: null },
    ],
    [
      { kind: 'clock', process, ratePpm: choices.pick([200_000, 5_000_000]) },
      { kind: 'clock', process, ratePpm: 1_000_000 },
    ],
    [
      { kind: 'clock', process, jumpUs: 9_000_000 },
      { kind: 'clock', process, jumpUs: -9_000_000 },
    ],
  ]);
}

export function randomRequests(number: number, release: Release = '3.9.5'): PlayedStory {
  const choices = new RandomChoices(String(number), 'requests');
  const servers = choices.pick([[1], [1, 2, 3], [1, 2, 3], [1, 2, 3, 4]]);
  const hasAcls = choices.chance(15);
  const steps = CLIENTS.slice(1).map((id) => atMs(1, starts(id)));
  for (let count = 0; count < 80; count++) {
    const requests = Array.from({ length: choices.between(1, 3) }, () => drawRequest(choices, hasAcls));
    const command = { do: 'ask', requests, timeoutMs: choices.pick([400, 1_500, 4_000]) };
    const about = choices.chance(15) ? { about: choices.pick(servers) } : {};
    const ms = 1_100 + 200 * choices.between(0, 40);
    steps.push(atMs(ms, { kind: 'command', process: choices.pick(CLIENTS), command, ...about }));
  }
  for (let count = choices.between(0, 5); count > 0; count--) {
    const [fault, end] = drawFault(choices, servers);
    const ms = 1_101 + 200 * choices.between(0, 40) + choices.between(0, 8);
    steps.push(atMs(ms, fault));
    if (choices.chance(85)) steps.push(atMs(ms + choices.between(10, 4_000), end));
  }
  const localSessionsEnabled = choices.chance(15);
  const settings = {
    release,
    clients: 3,
    snapCount: 20,
    localSessionsEnabled,
    localSessionsUpgradingEnabled: true,
  };
  const drawn = story(Math.min(3, servers.length), servers.length === 4 ? 1 : 0, steps, {
    ...settings,
    untilMs: 60_000,
  });
  return { ...drawn, seed: String(number) };
}
