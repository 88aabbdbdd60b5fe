/** Other stories that are searched for the same harm: the ensemble without the user's procedure, and with a precaution. */
import { isValid } from '../shrink/removeContradictions.ts';
import { EVENTS_MAX } from '../damage/mistake.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import {
  actionIn,
  changed,
  type Fields,
  stepOf,
  verbOf,
  withEnsemble,
  withSteps,
} from '../../scenarios/story/parts.ts';
import type { Inquiry } from '../damage/inquiry.ts';
import { duration } from '../../scenarios/text/format.ts';
import { publishedReleases, releaseMeant } from '../../model/nearestRelease.ts';
import { DEFAULT_RELEASE, type Release } from '../../model/release.ts';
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
import { isWorkload, timesOf } from './windows.ts';
import { changesLists, passingRounds } from './rounds.ts';

export interface Precaution {
  readonly kind:
    | 'release'
    | 'upgradeTo'
    | 'upgradeFrom'
    | 'setting'
    | 'oneByOne'
    | 'inRounds'
    | 'leaderLast'
    | 'slower';
  /** The release, the line of a `zoo.cfg`, or the time between steps. */
  readonly value: string;
  readonly story: Scenario;
}

const GAP_US = 30_000_000;
const SHIFTS_MAX = 8;

/** @returns Null if the story only starts servers and makes requests. */
export const withoutProcedure = (own: Scenario): Scenario | null =>
  own.steps.every((step) => 'start' in step || 'waitFor' in step || isWorkload(step)) && !changesLists(own)
    ? null
    : withSteps(own, [{ at: '0s', start: 'all' }]);

/** @param own - Without expectations. @returns The changes after which the story still does all its steps. */
export function precautionsFor(own: Scenario, { needs, mistake }: Inquiry): readonly Precaution[] {
  const losesDisk =
    own.steps.some((step) => 'loseDisk' in step) && resolveScenario(own).run.ensemble.dbAutocreate !== false;
  const settings = [
    ...needs.filter(({ name }) => !name.includes('×')),
    ...(losesDisk && mistake === null ? [{ name: 'dbAutocreate', usual: 'false' }] : []),
  ];
  const fixedIn = mistake?.known?.fixedIn;
  const value = duration(GAP_US);
  const rounds = passingRounds(own);
  const all: readonly Precaution[] = [
    ...(fixedIn ? withFixingRelease(own, fixedIn) : []),
    ...settings.map(({ name, usual }) => ({
      kind: 'setting' as const,
      value: `${fileKeyOf(name) ?? name}=${fileValueOf(name, usual === 'true' || usual)}`,
      story: applySettings(own, [`${name}=${usual}`]),
    })),
    { kind: 'oneByOne', value, story: oneByOne(own) },
    ...(rounds === null
      ? []
      : [
          {
            kind: rounds.isLeaderLast ? 'leaderLast' : 'inRounds',
            value: duration(rounds.gapUs),
            story: rounds.story,
          } as const,
        ]),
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

/** If the release that an upgrade leads to has the bug, it leads to the newest. Otherwise it begins at the first with the fix. */
function withFixingRelease(own: Scenario, fixedIn: Release): readonly Precaution[] {
  const releases = publishedReleases();
  const ageOf = (one: AuthoredStep) => ('release' in one ? releases.indexOf(releaseMeant(one.release)) : -1);
  const [target, value] = [Math.max(...own.steps.map(ageOf)), DEFAULT_RELEASE];
  if (target === -1) return [{ kind: 'release', value, story: withEnsemble(own, { release: value }) }];
  if (target > releases.indexOf(fixedIn))
    return [{ kind: 'upgradeFrom', value: fixedIn, story: withEnsemble(own, { release: fixedIn }) }];
  const steps = own.steps.map((step) => (ageOf(step) === target ? changed(step, { release: value }) : step));
  return releases[target] === fixedIn ? [] : [{ kind: 'upgradeTo', value, story: withSteps(own, steps) }];
}

const longerBy = (story: Scenario, us: number, steps: readonly AuthoredStep[]): Scenario =>
  changed(story, { steps, until: story.until && duration(micros(story.until) + us) });

// oxlint-disable-next-line unicorn/no-thenable -- a word of the format: text, never a function
const after = (us: number): Fields => ({ then: duration(us) });

/** @param change - Gives the actions in place of a step, and how much later the first comes. Later steps move along. */
function respaced(
  own: Scenario,
  change: (step: AuthoredStep, atUs: number) => readonly [laterUs: number, actions: readonly Fields[]],
): Scenario {
  let byUs = 0;
  const steps = own.steps.map((step): readonly AuthoredStep[] => [step]);
  const timed = [...timesOf(own).entries()].toSorted(([, a], [, b]) => (a ?? 0) - (b ?? 0));
  for (const [at, atUs] of timed) {
    const step = own.steps[at] as AuthoredStep;
    if (atUs === null || 'waitFor' in step || !('at' in step || 'then' in step)) continue;
    const [laterUs, actions] = change(step, atUs);
    steps[at] = actions.map((action, index) => {
      const gapUs = index === 0 ? laterUs : GAP_US + 1_000 * lastingMsOf(step);
      byUs += gapUs;
      if ('at' in step) return stepOf({ at: duration(atUs + byUs) }, action);
      return stepOf(after(gapUs + (index === 0 ? micros(step.then) : 0)), action);
    });
  }
  return byUs === 0 ? own : longerBy(own, byUs, steps.flat());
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
