/**
 * A `roll`, or a step that names a site, becomes several plain steps. Each of them knows the step that the user wrote, so that messages can
 * name that one. The key is a symbol: a copy of the step keeps it, and no file, link or digest has it.
 */
import type { Path, ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import type { AuthoredStep } from './authored/authoredStep.ts';

const ORIGIN = Symbol.for('zablab.origin');

/** An item of a list as it was written: a step, an expectation or a link. */
export interface Origin {
  readonly index: number;
  readonly part: object;
  /** The servers to which the file of this step gives another host. */
  readonly moved?: readonly number[];
}

export const originOf = (part: unknown): Origin | undefined =>
  (part as { readonly [ORIGIN]?: Origin } | null | undefined)?.[ORIGIN];

export const withOrigin = <Part extends object>(part: Part, origin: Origin | undefined): Part =>
  origin === undefined ? part : { ...part, [ORIGIN]: origin };

export const asWritten = (step: AuthoredStep): AuthoredStep => (originOf(step)?.part ?? step) as AuthoredStep;

export const isOfRoll = (step: AuthoredStep | undefined): boolean => 'roll' in (originOf(step)?.part ?? {});

/** @returns For `steps[7].restart` of a roll that is the second step, `steps[1]`. For its `release`, `steps[1].release`. */
export function writtenPath(story: unknown, [key, ...deeper]: Path): Path {
  if (key === undefined) return [];
  const part: unknown = Reflect.get(Object(story) as object, key);
  const origin = originOf(part);
  if (origin === undefined) return [key, ...writtenPath(part, deeper)];
  if (deeper[0] === 'zooCfg' && 'zooCfgFile' in origin.part) return [origin.index, 'zooCfgFile'];
  return [origin.index, ...(deeper[0] !== undefined && deeper[0] in origin.part ? deeper : [])];
}

/** @returns Each warning once, although a roll starts several servers with the same file. */
export function writtenWarnings(story: object, all: readonly ScenarioWarning[]): readonly ScenarioWarning[] {
  const written = all.map((one) => ({ ...one, path: writtenPath(story, one.path) }));
  const keyOf = ({ path, problem, within }: ScenarioWarning): string =>
    JSON.stringify([path, problem, path.at(-1) === 'zooCfgFile' || within]);
  return [...new Map(written.map((one) => [keyOf(one), one])).values()];
}
