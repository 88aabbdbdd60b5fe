/** Other stories that are searched for the same harm: the ensemble without the user's procedure, and with a precaution. */
import { isValid } from '../shrink/removeContradictions.ts';
import { EVENTS_MAX } from '../damage/mistake.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { isRequest, isService } from '../../scenarios/story/resolve/clients.ts';
import { actionIn, changed, type Fields, stepOf, verbOf, withEnsemble, withSteps } from '../shrink/parts.ts';
import type { Inquiry } from '../damage/inquiry.ts';
import { duration } from '../../scenarios/text/format.ts';
import { DEFAULT_RELEASE } from '../../model/index.ts';
import { fileKeyOf, fileValueOf } from '../../model/configuration/zooCfg/index.ts';
import { applySettings } from '../../scenarios/story/settings.ts';
import { verdictOf } from '../../scenarios/run/account/account.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { familyOf, lastingMsOf } from '../added/ownFaults.ts';
import { others } from '../fuzz/disturbances/context.ts';
import { beginsFault } from '../faultLimits.ts';
import { frameOf } from '../added/frame.ts';
import type { Drawn } from '../subject.ts';
import { upTo } from '../fuzz/drawParts.ts';

export interface Precaution {
  readonly kind: 'release' | 'setting' | 'oneByOne' | 'slower';
  /** The release, the line of a `zoo.cfg`, or the time between steps. */
  readonly value: string;
  readonly story: Scenario;
}

const GAP_US = 30_000_000;
const SHIFTS_MAX = 8;

export const isWorkload = (step: AuthoredStep): boolean =>
  (isRequest(step) || isService(step)) && !('reconfig' in step);

/** @returns Null if the story only starts servers and makes requests. */
export const withoutProcedure = (own: Scenario): Scenario | null =>
  own.steps.every((step) => 'start' in step || isWorkload(step))
    ? null
    : withSteps(own, [{ at: '0s', start: 'all' }]);

/** @param own - Without `then` and expectations. @returns The changes after which the story still does all its steps. */
export function precautionsFor(own: Scenario, { needs, mistake }: Inquiry): readonly Precaution[] {
  const losesDisk =
    own.steps.some((step) => 'loseDisk' in step) && resolveScenario(own).run.ensemble.dbAutocreate !== false;
  const settings = [
    ...needs.filter(({ name }) => !name.includes('×')),
    ...(losesDisk && mistake === null ? [{ name: 'dbAutocreate', usual: 'false' }] : []),
  ];
  const isFixed = Boolean(mistake?.known?.fixedIn) && !own.steps.some((step) => 'release' in step);
  const value = duration(GAP_US);
  const all: readonly Precaution[] = [
    {
      kind: 'release',
      value: DEFAULT_RELEASE,
      story: isFixed ? withEnsemble(own, { release: DEFAULT_RELEASE }) : own,
    },
    ...settings.map(({ name, usual }) => ({
      kind: 'setting' as const,
      value: `${fileKeyOf(name) ?? name}=${fileValueOf(name, usual === 'true' || usual)}`,
      story: applySettings(own, [`${name}=${usual}`]),
    })),
    { kind: 'oneByOne', value, story: oneByOne(own) },
    // A pause does not remove the moment that a bug needs.
    { kind: 'slower', value, story: mistake === null ? slower(own) : own },
  ];
  return all.filter(
    ({ story }) =>
      story !== own &&
      isValid(story) &&
      verdictOf(judgeStory(resolveScenario(story), { eventsMax: EVENTS_MAX }).account) === 'passed',
  );
}

/** @param change - Gives the actions in place of a step, and how much later the first comes. Later steps move along. */
function respaced(
  own: Scenario,
  change: (step: AuthoredStep, atUs: number) => readonly [laterUs: number, actions: readonly Fields[]],
): Scenario {
  let byUs = 0;
  const timed = own.steps.filter((step) => 'at' in step).toSorted((a, b) => micros(a.at) - micros(b.at));
  const steps = timed.flatMap((step) => {
    const [laterUs, actions] = change(step, micros(step.at));
    return actions.map((action, index) => {
      byUs += index === 0 ? laterUs : GAP_US + 1_000 * lastingMsOf(step);
      return stepOf({ at: duration(micros(step.at) + byUs) }, action);
    });
  });
  const until = duration(resolveScenario(own).run.untilUs + byUs);
  return byUs === 0 ? own : { ...own, steps: [...steps, ...others(own.steps, timed)], until };
}

/** Each change of members, and each stop that ends by itself, takes one server. Servers are added before others are removed. */
function oneByOne(own: Scenario): Scenario {
  let voters: readonly (number | string)[] = frameOf(own).memberships[0] ?? [];
  return respaced(own, (step) => {
    const [action, verb] = [actionIn(step), verbOf(step)];
    if (!('reconfig' in step)) {
      const whom: unknown = action[verb] === 'all' ? voters : action[verb];
      const isStop =
        verb === 'restart' || verb === 'loseDisk' || (familyOf(step) === 'stop' && 'for' in step);
      return [
        0,
        isStop && Array.isArray(whom) ? whom.map((id: unknown) => ({ ...action, [verb]: id })) : [action],
      ];
    }
    const {
      members = voters,
      add = others(members, voters),
      remove = others(voters, members),
      observers,
    } = step.reconfig;
    voters = others([...voters, ...add], remove);
    const changes = [
      ...add.map((id) => ({ add: [id] })),
      ...(observers ?? []).map((id) => ({ observers: [id] })),
      ...others(remove, observers ?? []).map((id) => ({ remove: [id] })),
    ];
    return [0, changes.length > 1 ? changes.map((reconfig) => ({ reconfig })) : [action]];
  });
}

/** The ensemble gets time to recover before each step that disturbs a running server. */
function slower(own: Scenario): Scenario {
  let lastUs = -Infinity;
  return respaced(own, (step, atUs) => {
    const waits = (beginsFault(step) || 'reconfig' in step) && lastUs > 0;
    const laterUs = waits ? Math.max(0, lastUs + GAP_US - atUs) : 0;
    const staysDown = familyOf(step) === 'stop' && !('for' in step || 'restart' in step);
    if (!isWorkload(step)) lastUs = staysDown ? -Infinity : atUs + 1_000 * lastingMsOf(step);
    return [laterUs, [actionIn(step)]];
  });
}

/** @returns The run, and the same with later or longer faults. A precaution that makes the story longer may only move the dangerous moment. */
export function shifted({ story, kept }: Drawn, other: Scenario): readonly Drawn[] {
  const { untilUs } = resolveScenario(other).run;
  return upTo(Math.min(SHIFTS_MAX, Math.ceil(untilUs / GAP_US))).flatMap((shift) =>
    [1, 4].map((factor) => {
      const byUs = (shift - 1) * GAP_US;
      const added = story.steps.slice(kept).map((step) =>
        changed(step, {
          ...('at' in step && { at: duration(micros(step.at) + byUs) }),
          ...('for' in step && { for: duration(factor * micros(step.for ?? '0s')) }),
        }),
      );
      const until = duration(Math.max(untilUs, resolveScenario(story).run.untilUs + byUs));
      return { kept, story: { ...story, steps: [...story.steps.slice(0, kept), ...added], until } };
    }),
  );
}
