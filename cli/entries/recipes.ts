/** `zablab/recipes`: the recipes, and the types of the clients that `zablab run` gives to a program. */
export * from '../../clients/recipes/index.ts';
export type { ProgramClient as Client } from '../../clients/program/programClient.ts';
export type { ProgramZooKeeper as ZooKeeper } from '../../clients/program/programZooKeeper.ts';
