/** `zablab/model`: which release has which bug, and the types of the model that other entries name. */
export { hasBug } from '../model/bugs/affected.ts';
export type { BugMode } from '../model/configuration/configuration.ts';
export type { NamedRelease } from '../model/nearestRelease.ts';
export type { SyncMode, SyncRule } from '../model/server/recoveryObservation.ts';
export type { Stat } from '../model/znodes/tree/znode.ts';
