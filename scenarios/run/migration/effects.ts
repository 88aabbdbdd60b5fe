/**
 * A story has no verdict if one of its steps has no effect. In formats 1 and 2, a fault on top of another had none unless it stopped
 * something itself, and a flap under a newer cut had the effect of that cut.
 */
import type { Fault } from '../../../sim/faults/fault.ts';
import { isIdle } from '../../../sim/faults/idleFaults.ts';
import { faultsOn, thing } from '../../../sim/faults/inForce.ts';
import { watchFaults } from '../../../sim/faults/touches.ts';
import type { AnyWorld } from '../../../sim/kernel/anyWorld.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import { asWritten, originOf, withOrigin } from '../../story/origin.ts';
import { stepOf } from '../../story/parts.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { stepEntries } from '../account/steps.ts';
import type { ZabRun } from '../runWith.ts';
import { kernelOf } from '../waiting/obstacles.ts';
import { sourcesOf } from './sources.ts';

/** After all else that happens at the start. */
const MOMENT = { at: '0s', behind: 1_000 };

export interface OldEffects {
  /** A step without an effect, in the name of each step that only format 3 would count. */
  readonly idle: readonly AuthoredStep[];
  /** The written steps that only the older formats would count. */
  readonly counted: ReadonlySet<number | undefined>;
}

/** Makes the run count effects by the older rules. @returns What reads them after the run. */
export function watchEffects(resolved: ResolvedScenario, run: ZabRun): () => OldEffects {
  const onTop = new Set<Fault>();
  const beneath = new Set<Fault>();
  watchFaults(run.world);
  Object.assign(run.world, { watcher: olderWatcher(kernelOf(run.world), onTop, beneath) });
  return () => {
    const sources = sourcesOf(resolved);
    const required = (faults: ReadonlySet<Fault>) =>
      [...faults].flatMap((fault) => sources.get(fault) ?? []).filter((step) => !asWritten(step).optional);
    const resume = resolved.run.ensemble.servers[0]?.id;
    const idle = stepEntries(resolved, run).flatMap(({ outcome, path }) => {
      const step = required(onTop).find((other) => originOf(other)?.index === path?.[1]);
      return step && outcome !== 'seen' ? withOrigin(stepOf(MOMENT, { resume }), originOf(step)) : [];
    });
    return { idle, counted: new Set(required(beneath).map((step) => originOf(step)?.index)) };
  };
}

const olderWatcher = ({ watcher }: AnyWorld, onTop: Set<Fault>, beneath: Set<Fault>): AnyWorld['watcher'] =>
  watcher && {
    ...watcher,
    begin(world, step) {
      if (!step.faults.every((fault) => isIdle(world, fault))) return watcher.begin(world, step);
      onTop.add(step.asked);
      world.idleFaults = { fault: step.asked, before: world.idleFaults };
    },
    end(world, step) {
      const wasUntouched = world.untouched.at(-1) === step;
      watcher.end(world, step);
      if (!wasUntouched || world.untouched.includes(step)) return;
      onTop.add(step.asked);
      world.untouched = [...world.untouched, step];
    },
    onPacket(world, from, to, port) {
      watcher.onPacket(world, from, to, port);
      for (const cuts of [faultsOn(world, thing('cut', from, to)), faultsOn(world, thing('cut', to, from))])
        for (const { by } of cuts.at(-1)?.strength ? cuts : []) {
          if (world.untouched.includes(by)) beneath.add(by.asked);
          world.untouched = world.untouched.filter((step) => step !== by);
        }
    },
  };
