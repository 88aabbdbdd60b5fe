/** `zablab/recipes`: the recipes, and the types of the clients that `zablab run` gives to a program. */
export * from '../../scenarios/client/recipes/index.ts';
export type { ProgramClient as Client } from '../../scenarios/client/program/programClient.ts';
export type { ProgramZooKeeper as ZooKeeper } from '../../scenarios/client/program/programZooKeeper.ts';
