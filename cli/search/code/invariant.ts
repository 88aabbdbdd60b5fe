/** An invariant of the user over a story, as a property. */
import { fileURLToPath } from 'node:url';
import type { ZabProcess } from '../../../model/index.ts';
import {
  beginRun,
  checkScenario,
  resolveScenario,
  type Scenario,
  ScenarioError,
} from '../../../api/index.ts';
import { isBoolean, isObject, isProperty, isText, type OptionRules } from '../../../scenarios/run/options.ts';
import { findingOf } from '../../../scenarios/run/ownProperty.ts';
import { withUnseen } from '../../../scenarios/run/watchedEvents.ts';
import { ASSERTION, EXPECTED, isOwn, LEADERLESS } from '../../../scenarios/run/failure.ts';
import { faultCount } from '../../../scenarios/run/faultCount.ts';
import { shortened } from '../../../scenarios/run/logEntry.ts';
import { FINDING_MAX } from '../../../scenarios/run/ownFinding.ts';
import { type Exhibit, STUCK } from '../../../search/subject.ts';
import type { PlainStory } from '../../../scenarios/story/authored/plainStory.ts';
import { castOf } from '../../../scenarios/story/resolve/resolve.ts';
import type { Property } from '../../../sim/index.ts';
import type { Place } from '../../files/files.ts';
import { findStory } from '../../files/storySource.ts';
import { InputError } from '../../terminal/errors.ts';
import { AbsentPaths } from './absentPaths.ts';
import { type Always, alwaysProperty, type Calling } from './always.ts';

/** A claim about the servers, whatever goes wrong. */
export interface Invariant<Memory = Record<string, unknown>> {
  /** A story: its file, the name of a built-in one, or its content. */
  readonly story: string | URL | PlainStory;
  /**
   * What must be true after each event, in each virtual second, and at the end of the run. It is violated if it throws, or
   * returns false, null, 0, NaN or ''. Or a property of `ownProperty`, which watches events.
   */
  readonly always: Always<Memory> | Property<ZabProcess>;
  /** What `always` finds in `memory` at the beginning of each run; `{}` by default. It is copied with `structuredClone`. */
  readonly memory?: Memory;
  /** Adds random faults to those of the story; true by default. */
  readonly faults?: boolean;
}

function canBeCopied(value: unknown): boolean {
  try {
    return typeof value === 'object' && structuredClone(value) !== null;
  } catch {
    return false;
  }
}

/** @throws ScenarioError if the memory has an instance of a class of the user: its copy would have no methods. */
function requireNoInstance(memory: unknown): void {
  const values = new Set([memory]);
  for (const value of values) {
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) continue;
    const name = (Object.getPrototypeOf(value) as object | null)?.constructor.name ?? 'Object';
    if (name !== structuredClone(value).constructor.name && !Object.hasOwn(value, 'constructor'))
      throw new ScenarioError([], { id: 'option.instance', params: { name } });
    const inner: unknown[] = value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
    for (const one of inner) values.add(one);
  }
}

export const invariantRules: OptionRules<Invariant> = {
  story: [
    "'story.yaml' | { zablab: 2, … }",
    (value) => isText[1](value) || (isObject[1](value) && !(value instanceof Promise)),
  ],
  // A property of the mood `sometimes` cannot be violated.
  always: [
    '(ensemble) => … | ownProperty({ … })',
    (value) =>
      typeof value === 'function' ||
      (isProperty(value) && value.watches.length > 0 && value.mood !== 'sometimes'),
  ],
  memory: ['{ count: 0, seen: new Map(), … }', canBeCopied],
  faults: isBoolean,
};

/** @throws An input error about the story. */
export function storyOf(story: Invariant['story'], place: Place): Scenario {
  if (story instanceof URL) return findStory(fileURLToPath(story), place).scenario;
  if (typeof story === 'string') return findStory(story, place).scenario;
  if ('canShrinkWithoutContext' in story) throw new InputError({ id: 'invariant.arbitrary', params: {} });
  const checked = checkScenario(story);
  resolveScenario(checked);
  return checked;
}

let taken: readonly string[] | undefined;

/** A run tells its properties apart by their names, and a capsule keeps one short line. */
function freeName(name: string): string {
  const empty = { zablab: 2, ensemble: { servers: 1 }, steps: [{ at: '0s', start: 1 }] };
  taken ??= beginRun(resolveScenario(empty), { properties: [faultCount] })
    .verdicts()
    .map((one) => one.name)
    .concat(ASSERTION, EXPECTED, LEADERLESS, STUCK);
  return taken.includes(name) ? `${name} (always)` : shortened(name, FINDING_MAX.text);
}

interface Claimed {
  readonly stated: Property<ZabProcess>;
  /** The events that it watches and has not seen so far. */
  readonly unseen: ReadonlySet<string>;
  /** The znodes that it has asked for in vain so far, except those that the story names. */
  readonly absent: ReadonlySet<string>;
}

/** @returns The claim of an invariant as a property. */
export function propertyOf(
  name: string,
  { always, memory }: { readonly always: Invariant['always']; readonly memory?: object | undefined },
  story: Scenario,
  calling: Calling = (code) => code(),
): Claimed {
  if (typeof always === 'function') {
    requireNoInstance(memory);
    const paths = new AbsentPaths(story);
    const claim = { always: always as Always<object>, memory, paths };
    return {
      stated: alwaysProperty(freeName(name), claim, castOf(story).servers, calling),
      unseen: new Set(),
      absent: paths.absent,
    };
  }
  const { watched, unseen } = withUnseen(always);
  const observe: Property<ZabProcess>['observe'] = (ghost, seen, ...others) =>
    calling(() => findingOf(watched.observe(ghost, seen, ...others), watched.mood, seen.row));
  return { stated: { ...watched, name: freeName(watched.name), observe }, unseen, absent: new Set() };
}

/** @returns The same failure in a form that is explained and saved without the code of the user. */
export const withoutCode = ({ story, failure }: Exhibit): Exhibit => ({
  story,
  failure: isOwn(failure) ? { ...failure, own: true } : failure,
});
