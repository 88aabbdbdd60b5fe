/** Clients that do anything with a few znodes, at the same time: what they see is checked afterwards. */
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { ProgramClient } from './programClient.ts';
import type { ProgramZooKeeper } from './programZooKeeper.ts';
import { KeeperError } from '../session/zooKeeper.ts';

const CLIENTS = 4;
const REQUESTS = 20;
const PATHS = ['/a', '/b', '/a/a', '/a/b'] as const;

/** Numbers are drawn as a program's `Math.random` draws them: stored seeds depend on it. */
const RANDOM_STEPS = 0x8000_0000;

export async function workload(client: ProgramClient, choices: RandomChoices): Promise<void> {
  const below = (bound: number): number => Math.floor((choices.below(RANDOM_STEPS) / RANDOM_STEPS) * bound);
  const work = async (): Promise<void> => {
    let zk = await client.connect();
    for (let count = 0; count < REQUESTS; count++) {
      try {
        await request(zk, below);
      } catch (error) {
        if (!(error instanceof KeeperError)) throw error;
        if (error.code === 'SESSIONEXPIRED') zk = await client.connect();
      }
      if (below(3) === 0) await zk.sleep(below(400));
    }
  };
  await Promise.all(Array.from({ length: CLIENTS }, work));
}

async function request(zk: ProgramZooKeeper, below: (bound: number) => number): Promise<void> {
  const somePath = (): string => PATHS[below(PATHS.length)] as string;
  const path = somePath();
  const data = String(below(1_000_000));
  switch (below(10)) {
    case 0:
    case 1:
      return void (await zk.create(path, data, { ephemeral: below(3) === 0 }));
    case 2:
    case 3:
      return void (await zk.setData(path, data, below(4) === 0 ? below(3) : -1));
    case 4:
      return await zk.delete(path);
    case 5:
      return void (await zk.transaction().setData(path, data).setData(somePath(), data).commit());
    case 6:
      return await zk.sync(path);
    case 7:
      return void (await zk.exists(path, true));
    default:
      return void (await zk.getData(path, below(2) === 0));
  }
}
