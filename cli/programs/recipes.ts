/** `zablab/recipes`: the recipes, and the types of the clients that `zablab run` gives to a program. */
export * from '../../scenarios/recipes/index.ts';
export type { ProgramClient as Client } from './programClient.ts';
export type { ProgramZooKeeper as ZooKeeper } from './programZooKeeper.ts';
