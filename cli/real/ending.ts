/** After the last cue: compares what each server is with the model, lets all messages pass, and asks the real servers for harm. */
import { setImmediate } from 'node:timers/promises';
import { containsQuorum } from '../../model/configuration/quorum.ts';
import type { RealHarm } from '../../apps/conform/lockstep/harms.ts';
import {
  type Outcome,
  type PlayedDifference,
  treeDifference,
  viewDifference,
} from '../../apps/conform/lockstep/outcome.ts';
import type { Script, Znodes } from '../../apps/conform/lockstep/script.ts';
import type { Player } from './player.ts';
import { viewOf, znodesOf } from './probe.ts';
import type { RealServer } from './server.ts';
import { configOf } from './settings.ts';

/** Servers without a leader get this long to elect one. */
const WAIT_US = 30_000_000;
const STEP_US_MAX = 100_000;
/** Servers that answer each other's votes without end never settle. */
const ROUNDS_MAX = 40;

export async function endOf(
  player: Player,
  script: Script,
): Promise<Pick<Outcome, 'difference' | 'harms' | 'hasZnodes'>> {
  const { stage, connections } = player;
  const servers = [...player.servers.values()];
  const differences: PlayedDifference[] = [];
  const note = (server: number, found: ReturnType<typeof viewDifference>): void => {
    if (found !== null)
      differences.push({ ...found, about: 'state', server, peer: null, atUs: script.untilUs });
  };
  for (const server of servers.filter(
    ({ isInStep, isRunning, hasSpun }) => isInStep || !(isRunning || hasSpun),
  )) {
    const model = script.ends.get(server.id);
    if (model === undefined) continue;
    // A leader that serves no clients does not say what it is, so only its disk is compared.
    const isSilent = model.state === 'leader' && script.ensemble.leaderServes === false;
    const shown = isSilent ? ({ ...model, state: 'looking', zxid: null } as const) : model;
    note(server.id, viewDifference(await viewOf(server, stage.network), shown));
    if (!isSilent) stage.compared.servers++;
  }
  // Otherwise the servers now commit what the model has not.
  const isAtRest =
    !connections.hasWaiting() && servers.every(({ isInStep, isRunning }) => isInStep || !isRunning);
  stage.write('end of the story: all messages pass');
  stage.isFree = true;
  const active = servers.filter(({ isRunning, isPaused }) => isRunning && !isPaused);
  for (const server of active) await server.setFree();
  const trees = await treesOf(player, active);
  for (const [id, tree] of isAtRest ? trees : []) {
    const { znodes = null, state } = script.ends.get(id) ?? {};
    if (znodes === null || state === 'looking') continue;
    note(id, treeDifference(tree, znodes));
    stage.compared.trees++;
  }
  const later =
    trees.size > 0 || !hasQuorum(player, script, active)
      ? trees
      : await afterElection(player, script, active);
  const outage = { name: 'outage', lastedUs: WAIT_US, servers: active.map(({ id }) => id) } as const;
  const harms: readonly RealHarm[] = [
    ...stage.witness.splitBrain((id) => player.servers.get(id)?.files.zxids() ?? []),
    ...stage.witness.lostWrites(later ?? trees),
    ...differentData(later ?? trees),
    ...(later === null ? [outage] : []),
    ...servers.flatMap(({ id, exitCode }) =>
      exitCode === null ? [] : ({ name: 'exit', server: id, code: exitCode } as const),
    ),
  ];
  return { difference: differences[0] ?? null, harms, hasZnodes: (later?.size ?? 0) > 0 };
}

/** Whether servers that all reach each other are a quorum, by the configuration of one of them. */
function hasQuorum({ stage }: Player, { ensemble }: Script, active: readonly RealServer[]): boolean {
  const ids = active.map(({ id }) => id);
  const groups = ids.reduce<readonly (readonly number[])[]>(
    (found, id) => [
      ...found,
      ...found
        .filter((group) => group.every((other) => !stage.isCut(id, other) && !stage.isCut(other, id)))
        .map((group) => [...group, id]),
    ],
    [[]],
  );
  return active.some((server) => {
    const voters = server.voters();
    const quorum = voters === null ? configOf(ensemble).quorum : ({ kind: 'majority', voters } as const);
    return groups.some((group) => group.includes(server.id) && containsQuorum(quorum, group));
  });
}

/** Lets the clocks run. @returns Null if no server opens a session in time. */
async function afterElection(
  player: Player,
  { ensemble, untilUs }: Script,
  active: readonly RealServer[],
): Promise<ReadonlyMap<number, Znodes> | null> {
  const { stage } = player;
  const stepUs = Math.min(STEP_US_MAX, ensemble.tickTime * 250);
  for (let steps = 1; stage.nowUs < untilUs + WAIT_US; steps++) {
    stage.nowUs += stepUs;
    for (const server of active) await server.fire('all');
    await settle(player);
    const trees = steps % 10 === 0 ? await treesOf(player, active) : null;
    if (trees !== null && trees.size > 0) return trees;
  }
  return null;
}

async function treesOf(player: Player, active: readonly RealServer[]): Promise<ReadonlyMap<number, Znodes>> {
  const trees = new Map<number, Znodes>();
  await settle(player);
  for (const server of active) {
    const tree = await znodesOf(server, player.stage.network, () => settle(player));
    if (tree !== null) trees.set(server.id, tree);
  }
  return trees;
}

async function settle({ stage, servers, votes, connections }: Player): Promise<void> {
  for (let rounds = 0, hasMoved = true; hasMoved && rounds < ROUNDS_MAX; rounds++) {
    await setImmediate();
    for (const server of servers.values()) await server.rest();
    hasMoved = await connections.flow();
    for (const [from, { outbox }] of votes)
      for (const { peer, bytes } of outbox.splice(0))
        if (!stage.isCut(from, peer) && servers.get(peer)?.isPaused === false)
          hasMoved = (await votes.get(peer)?.receive(from, bytes)) === true || hasMoved;
  }
}

function differentData(trees: ReadonlyMap<number, Znodes>): readonly RealHarm[] {
  const [[first, own] = [0, new Map()], ...others] = trees;
  const harms = others.flatMap(([id, tree]) => {
    const { field: path, recorded, simulated } = treeDifference(own, tree) ?? {};
    const values = [recorded, simulated] as readonly [string | null, string | null];
    return path === undefined
      ? []
      : ({ name: 'different-data', path, servers: [first, id], values } as const);
  });
  return harms.slice(0, 1);
}
