/** A line of the console, in the words of `zablab shell`: what it does to the run, or to the console. */
import { pathMistake } from '../../../model/znodes/requests/path.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { isService } from '../../../scenarios/story/resolve/clients.ts';
import { checkShape } from '../../../scenarios/story/shape/checkShape.ts';
import { formsIn, namesOf, requireVerb, usagesOf } from '../../../scenarios/story/intervention/frontEnds.ts';
import { readIntervention } from '../../../scenarios/story/intervention/readIntervention.ts';
import { writeIntervention } from '../../../scenarios/story/intervention/writeIntervention.ts';
import { problemOf, stepOf } from '../../../scenarios/story/intervention/zkCli/asStep.ts';
import {
  readTyped,
  refuseSurplus,
  type Typed,
  wordsOf,
} from '../../../scenarios/story/intervention/zkCli/parse.ts';
import { commandNamed } from '../../../scenarios/story/intervention/zkCli/syntax.ts';

/** Who sends requests, and through which server; null: any. */
export interface Speaker {
  readonly client: string;
  readonly through: number | null;
}

export type Command =
  /** An intervention without its moment. */
  | { readonly kind: 'do'; readonly words: string }
  | { readonly kind: 'speak'; readonly speaker: Speaker }
  /** The page knows each tree, so these need no requests to find what is below a path. */
  | { readonly kind: 'getAcl' | 'listAll' | 'deleteAll'; readonly path: string }
  | { readonly kind: 'status' | 'sessions' | 'undo' }
  | { readonly kind: 'help'; readonly usages: readonly string[]; readonly verbs: readonly string[] };

/** @throws ScenarioError where the line is wrong, or the console cannot do it. */
export function commandIn(line: string, speaker: Speaker): Command {
  const words = wordsOf(line);
  const [name = '', first] = words;
  const walk = walkIn(words);
  if (walk !== null) return walk;
  requireVerb(name, 'console');
  if (name === 'status' || name === 'sessions' || name === 'undo') {
    refuseSurplus(first, name);
    return { kind: name };
  }
  const command = commandNamed(name);
  try {
    return command === null
      ? doing(bySpeaker(line.trim(), speaker))
      : commandOf(readTyped(command, words), speaker);
  } catch (error) {
    throw new ScenarioError([], problemOf(error));
  }
}

const walks = [
  { kind: 'getAcl', usage: 'getAcl path' },
  { kind: 'listAll', usage: 'ls -R path' },
  { kind: 'deleteAll', usage: 'deleteall path' },
] as const;

/** @returns Null if the line is another command. */
function walkIn(words: readonly string[]): Command | null {
  for (const { kind, usage } of walks) {
    const beginning = usage.split(' ').slice(0, -1);
    if (!beginning.every((word, at) => words[at] === word)) continue;
    const [path = '', surplus] = words.slice(beginning.length);
    if (pathMistake(path) !== null || surplus !== undefined)
      throw new ScenarioError([], {
        id: 'intervention.usage',
        params: { usage, example: usage.replace('path', '/a') },
      });
    return { kind, path };
  }
  return null;
}

function commandOf(typed: Typed, { client, through }: Speaker): Command {
  const [first, second] = typed.arguments;
  if (typed.command === 'help') return helpFor(first);
  if (typed.command === 'client') return speaking(first ?? client, second ?? through);
  if (typed.command === 'connect') return speaking(client, first ?? null);
  const [verb, fields] = stepOf(typed);
  const step = { at: '0s', [verb]: { ...fields, by: client, through: through ?? undefined } };
  return doing(writeIntervention(step as unknown as AuthoredStep).slice('0s '.length));
}

/** A request in the words of a story is one of the chosen client, unless it names another. */
function bySpeaker(words: string, { client }: Speaker): string {
  const step = readIntervention(`0s ${words}`);
  const isAnonymous =
    isService(step) && !Object.values(step).some((part) => typeof part === 'object' && 'by' in part);
  return isAnonymous && client !== '1' ? `${words} by ${client}` : words;
}

function doing(words: string): Command {
  readIntervention(`0s ${words}`);
  return { kind: 'do', words };
}

function speaking(client: string, server: string | number | null): Command {
  if (!/^\d+$/.test(client)) checkShape({ kind: 'name' }, client, []);
  if (server !== null && !/^\d+$/.test(String(server)))
    throw new ScenarioError([], { id: 'intervention.usage', params: { usage: 'SERVER', example: '2' } });
  return { kind: 'speak', speaker: { client, through: server === null ? null : Number(server) } };
}

function helpFor(name: string | undefined): Command {
  if (name !== undefined) return { kind: 'help', usages: usagesOf(name, 'console'), verbs: [] };
  const forms = formsIn('console');
  const usages = forms.flatMap(({ syntax, usage }) => (syntax === 'zkCli' ? [usage] : []));
  return {
    kind: 'help',
    usages: [...usages, ...walks.map(({ usage }) => usage)],
    verbs: namesOf(forms.filter(({ syntax }) => syntax !== 'zkCli')),
  };
}
