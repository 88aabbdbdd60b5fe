/**
 * A story has no verdict if one of its steps has no effect. In formats 1 and 2, a fault on top of another had none unless it stopped
 * something itself, and a cut or a failure of a disk shared the effect of a newer one that had replaced it.
 */
import { equalValues } from '../../../sim/data/equalValues.ts';
import type { Fault, Thing } from '../../../sim/faults/fault.ts';
import { isIdle } from '../../../sim/faults/idleFaults.ts';
import { allInForce, faultsOn, thing } from '../../../sim/faults/inForce.ts';
import { idleFaultsOf, watchFaults } from '../../../sim/faults/touches.ts';
import type { AnyWorld } from '../../../sim/kernel/anyWorld.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import { asWritten, originOf, withOrigin } from '../../story/origin.ts';
import { stepOf } from '../../story/parts.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { stepEntries } from '../account/steps.ts';
import type { ZabRun } from '../runWith.ts';
import { kernelOf } from '../waiting/obstacles.ts';
import type { ImpliedEnds } from './impliedEnds.ts';

/** After all else that happens at the start. */
const MOMENT = { at: '0s', behind: 1_000 };

export interface OldEffects {
  /** A step without an effect, in the name of each step that only format 3 would count. */
  readonly idle: readonly AuthoredStep[];
  /** The written steps that only the older formats would count. */
  readonly counted: ReadonlySet<number | undefined>;
}

/** Makes the run count effects by the older rules. @returns What reads them after the run. */
export function watchEffects(resolved: ResolvedScenario, run: ZabRun, ends: ImpliedEnds): () => OldEffects {
  const onTop = new Set<Fault>();
  const beneath = new Set<Fault>();
  watchFaults(run.world);
  Object.assign(run.world, { watcher: olderWatcher(kernelOf(run.world), ends, onTop, beneath) });
  return () => {
    const required = (faults: Iterable<Fault>) =>
      [...faults]
        .flatMap((fault) => ends.sources.get(fault) ?? [])
        .filter((step) => !asWritten(step).optional);
    const entries = stepEntries(resolved, run);
    const isSeen = (step: AuthoredStep): boolean =>
      entries.some(({ outcome, path }) => outcome === 'seen' && path?.[1] === originOf(step)?.index);
    const again = new Set(ends.begunAgain);
    for (let idle = idleFaultsOf(run.world); idle !== null; idle = idle.before) again.delete(idle.fault);
    const unjudged = required(ends.sources.keys()).filter((step) => wasUnjudged(step) && isSeen(step));
    const counted = new Set([...required([...beneath, ...again]), ...unjudged].map(indexOf));
    const missed = required(onTop).filter((step) => !isSeen(step) && !counted.has(indexOf(step)));
    const written = new Map(missed.map((step) => [indexOf(step), step]));
    return { idle: [...written.values()].map((step) => withoutEffect(step, resolved)), counted };
  };
}

const indexOf = (step: AuthoredStep): number | undefined => originOf(step)?.index;

/** Only a learner lags, which is asked of an id or a bare `leader`, but not of a role with `for`. A rewrite may have dropped that. */
function wasUnjudged(step: AuthoredStep): boolean {
  const written = asWritten(step);
  return 'lag' in written && typeof written.lag === 'string' && 'for' in written && !('for' in step);
}

/** @returns A step that does nothing, in the name of this one. */
export const withoutEffect = (step: AuthoredStep, { run }: ResolvedScenario): AuthoredStep =>
  withOrigin(stepOf(MOMENT, { resume: run.ensemble.servers[0]?.id }), originOf(step));

function olderWatcher(
  { watcher }: AnyWorld,
  ends: ImpliedEnds,
  onTop: Set<Fault>,
  beneath: Set<Fault>,
): AnyWorld['watcher'] {
  function share(world: AnyWorld, on: Thing): void {
    for (const { by } of ends.replaced.filter((entry) => equalValues(entry.on, on))) {
      beneath.add(by.asked);
      world.untouched = world.untouched.filter((step) => step !== by);
    }
  }
  return (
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
        // A delay or a loss that newer ones have replaced on all its links meets no packet.
        for (const { by, on } of ends.replaced) {
          if ((on.kind !== 'delay' && on.kind !== 'loss') || !world.untouched.includes(by)) continue;
          if (allInForce(world.states()).some((entry) => entry.by === by && !ends.replaced.includes(entry)))
            continue;
          onTop.add(by.asked);
          world.idleFaults = { fault: by.asked, before: world.idleFaults };
          world.untouched = world.untouched.filter((step) => step !== by);
        }
        watcher.onPacket(world, from, to, port);
        for (const on of [thing('cut', from, to), thing('cut', to, from)])
          if (faultsOn(world, on).at(-1)?.strength) share(world, on);
      },
      onDisk(world, id, operation, fails) {
        watcher.onDisk(world, id, operation, fails);
        if (fails) share(world, thing('fail', id, 0, operation));
      },
    }
  );
}
