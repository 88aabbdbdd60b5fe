/** An argument is a list of steps: those that held in a run, and then one that did not. Each further harm adds its own false step. */
import type { Protected, SafetyStep } from '../../model/safetySteps.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import { sayInEach } from '../../scenarios/text/translated.ts';
import type { ProcessId } from '../../sim/index.ts';
import { english, type Rule } from './words.ts';
import { chinese } from './zh-CN/words.ts';
import type { Decision } from './terms.ts';

export interface Statement {
  readonly text: Required<LocalText>;
  /** Of the events that it names. */
  readonly rows: readonly number[];
  /** Those of them that needed a quorum. */
  readonly decisions: readonly Decision[];
}

export interface Step extends Statement {
  /** The step that is false; null if this one holds. */
  readonly fails: Protected | null;
  /** Those that it is about. In a false step, the one that made the wrong decision comes first. */
  readonly servers: readonly ProcessId[];
  /** Of a false step: where its values came from. */
  readonly origins: readonly Statement[];
  /** Of a false step: its text without the rule. */
  readonly fact?: Required<LocalText>;
  /** Of the false step of a violation: what can follow from it. */
  readonly stake?: Required<LocalText>;
}

/** Empty if no step is known to be false. */
export type Argument = readonly Step[];

export const falseStepsOf = (argument: Argument): readonly Protected[] =>
  argument.flatMap(({ fails }) => fails ?? []);

const say = sayInEach(english, chinese);

type Named = { readonly i: number } | { readonly row: { readonly i: number } } | undefined;

/** @param named - Rows, or what has one. */
export const stated = <Id extends keyof typeof english>(
  id: Id,
  params: Parameters<(typeof english)[Id]>[0],
  ...named: readonly Named[]
): Statement => ({
  text: say(id, ...([params] as Parameters<(typeof english)[Id]>)),
  rows: named.flatMap((one) => (one === undefined ? [] : 'i' in one ? one.i : one.row.i)),
  decisions: named.filter((one): one is Decision => one !== undefined && 'counted' in one),
});

export const held = (servers: readonly ProcessId[], statement: Statement): Step => ({
  fails: null,
  servers: [...new Set(servers)],
  origins: [],
  ...statement,
});

/** @param fact - It completes "…, but". @param origins - Those that are unknown are left out. */
export const broken = (
  name: SafetyStep,
  servers: readonly ProcessId[],
  fact: Statement,
  ...origins: readonly (Statement | undefined | false)[]
): Argument => brokenRule(name, name, servers, fact, ...origins);

/** @param rule - The step in its own words, or a narrower rule that protects it. */
export const brokenRule = (
  fails: Protected,
  rule: Rule,
  servers: readonly ProcessId[],
  fact: Statement,
  ...origins: readonly (Statement | undefined | false)[]
): Argument => [
  {
    ...held(servers, fact),
    fails,
    fact: fact.text,
    text: say('but', { name: rule, fact: fact.text }),
    origins: origins.filter((one) => typeof one === 'object'),
  },
];

/** Steps that hold say nothing without a false one. */
export const leadingTo = (steps: readonly Step[], rest: Argument): Argument =>
  rest.length === 0 ? [] : [...steps, ...rest];
