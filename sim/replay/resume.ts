/** Continues a saved state of one run as a run that differs from it: with another actor, fewer properties, other steps or other delays. */
import type { Actor, Vocabulary } from '../actor.ts';
import { type DiskProfile, renewScratch } from '../kernel/worldSetting.ts';
import { Streams } from '../randomness/streams.ts';
import type { Run, RunSetting } from '../run.ts';
import type { World } from '../world.ts';

export interface Resumed<State, V extends Vocabulary, Expectation> {
  readonly actor: Actor<State, V>;
  /** Changes in place what a running process has from the actor that started it. */
  readonly adapt: (state: State) => void;
  /** Its properties are some of those of the saved run. Its plan is one that `PlanProgress.continuedIn` takes. */
  readonly setting: RunSetting<State, V, Expectation>;
  readonly seed: string;
  readonly disk: DiskProfile;
}

/** @param saved - It stays as it is. It has no digest, and no open wait. */
export function resume<State, V extends Vocabulary, Expectation>(
  saved: Run<State, V, Expectation>,
  { actor, adapt, setting, seed, disk }: Resumed<State, V, Expectation>,
): Run<State, V, Expectation> {
  const run = saved.fork();
  const { world } = run;
  if (seed !== world.setting.seed) reseed(world, seed);
  Object.assign(world, { setting: { ...world.setting, actor, seed, disk } });
  renewScratch(world.setting);
  for (const id of world.ids) if (world.isUp(id)) adapt(world.ownProcess(id).state as State);
  if (setting.plan !== saved.setting.plan) run.progress = run.progress.continuedIn(setting.plan, world.nowUs);
  run.monitors = run.monitors.forkWith(setting.properties);
  run.setting = setting;
  run.resumedAt = world.eventCount;
  return run;
}

function reseed<State, V extends Vocabulary>(world: World<State, V>, seed: string): void {
  Object.assign(world, { streams: new Streams(seed) });
  world.network.reseed(seed, world.token);
}
