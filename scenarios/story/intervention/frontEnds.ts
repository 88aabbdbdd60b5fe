/** The table of all that can be typed, and of the front ends that take it. Errors, suggestions, completion and help come from it. */
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { clip } from '../syntax/time.ts';
import { suggest } from '../../text/suggest.ts';
import type { FrontEnd } from '../../text/mistakes/interventions.ts';
import { interventionVerbs } from './verbs.ts';
import { type CommandName, commandNamed, usageOf, zkCliSyntax } from './zkCli/syntax.ts';

export interface VerbForm {
  readonly name: string;
  readonly usage: string;
  /** `step`: the words of `verbs.ts`. `control`: acts on the front end or its ensemble, and is not part of a story. */
  readonly syntax: 'step' | 'zkCli' | 'control';
  readonly frontEnds: readonly FrontEnd[];
}

const EVERYWHERE: readonly FrontEnd[] = ['do', 'serve', 'shell', 'console'];
const LIVE: readonly FrontEnd[] = ['serve', 'shell'];

/** Commands that are no step, and that not only the shell takes. */
const shared: Readonly<Partial<Record<CommandName, readonly FrontEnd[]>>> = {
  client: ['shell', 'console'],
  connect: ['shell', 'console'],
  help: [...LIVE, 'console'],
  quit: LIVE,
};

export const ON_USAGE = 'on [reply to] [Nth] [successful] OPERATION [under PATH] [by CLIENT]: VERB …';

export const verbTable: readonly VerbForm[] = [
  { name: 'status', usage: 'status', syntax: 'control', frontEnds: [...LIVE, 'console'] },
  { name: 'sessions', usage: 'sessions', syntax: 'control', frontEnds: [...LIVE, 'console'] },
  { name: 'triggers', usage: 'triggers', syntax: 'control', frontEnds: LIVE },
  { name: 'verdict', usage: 'verdict', syntax: 'control', frontEnds: LIVE },
  { name: 'tick', usage: 'tick TIME [pinging]', syntax: 'control', frontEnds: LIVE },
  { name: 'reset', usage: 'reset', syntax: 'control', frontEnds: LIVE },
  { name: 'undo', usage: 'undo', syntax: 'control', frontEnds: ['console'] },
  ...interventionVerbs.map(({ verb: name, usage }): VerbForm => {
    // At a prompt, a name that zkCli has is zkCli's: `create /a=1` creates `/a=1`.
    return {
      name,
      usage,
      syntax: 'step',
      frontEnds: commandNamed(name) === null ? EVERYWHERE : ['do', 'serve'],
    };
  }),
  { name: 'on', usage: ON_USAGE, syntax: 'step', frontEnds: EVERYWHERE },
  ...(Object.keys(zkCliSyntax) as CommandName[]).map((name): VerbForm => {
    const frontEnds = zkCliSyntax[name].inSteps === undefined ? shared[name] : EVERYWHERE;
    return { name, usage: usageOf(name), syntax: 'zkCli', frontEnds: frontEnds ?? ['shell'] };
  }),
];

/** @returns What a front end takes. Each usage has only the options that work there. */
export const formsIn = (frontEnd: FrontEnd): readonly VerbForm[] =>
  verbTable
    .filter(({ frontEnds }) => frontEnds.includes(frontEnd))
    .map((form) => {
      if (frontEnd === 'shell' || form.syntax !== 'zkCli') return form;
      const { inSteps = '' } = zkCliSyntax[form.name as CommandName];
      const usage = form.usage
        .replace(/ \[-(\w)\]/g, (option, letter: string) => (inSteps.includes(letter) ? option : ''))
        .replace(/ #.*/, '')
        .replace(' [-file path] |', '')
        .replace(/host:port$|host:port(?=])/, 'SERVER');
      return { ...form, usage };
    });

export const namesOf = (forms: readonly VerbForm[]): readonly string[] => [
  ...new Set(forms.map(({ name }) => name)),
];

export const onlyIn = (what: string, frontEnds: readonly FrontEnd[]): ScenarioError =>
  new ScenarioError([], { id: 'intervention.elsewhere', params: { what, frontEnds } });

/** @throws ScenarioError unless the front end takes the word: with those that do, or with a suggestion. */
export function requireVerb(word: string, frontEnd: FrontEnd): void {
  const meant = commandNamed(word) ?? word;
  const where = verbTable.flatMap(({ name, frontEnds }) => (name === meant ? frontEnds : []));
  if (where.includes(frontEnd)) return;
  if (where.length > 0) throw onlyIn(word, where);
  const known = namesOf(formsIn(frontEnd));
  const params = { word: clip(word), suggestion: suggest(word, known), known };
  throw new ScenarioError([], { id: 'intervention.unknownVerb', params });
}

/** @returns The usage of each form of a verb. @throws ScenarioError as `requireVerb` does. */
export function usagesOf(word: string, frontEnd: FrontEnd): readonly string[] {
  requireVerb(word, frontEnd);
  return formsIn(frontEnd).flatMap(({ name, usage }) =>
    name === (commandNamed(word) ?? word) ? [usage] : [],
  );
}
