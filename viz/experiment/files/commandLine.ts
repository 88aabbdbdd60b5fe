/** The command for the current run. */
import type { RunRequest } from '../../trace/protocol.ts';
import { shellWords } from '../../../scenarios/text/shellWords.ts';

/** What begins with a dash would be taken for an option: so each value stands after an equals sign there. */
const option = (name: string, value: string): readonly string[] =>
  value.startsWith('-') ? [`${name}=${value}`] : [name, value];

/** @param file - Name of the story file with all changes in it, if it is not a built-in story. */
export function commandWords(request: RunRequest, file: string): readonly string[] {
  const { source, seed, settings, interventions } = request;
  if (source.kind !== 'story') return ['zablab', 'run', file];
  return [
    'zablab',
    'run',
    source.name,
    ...(seed === null ? [] : option('--seed', seed)),
    ...Object.entries(settings).flatMap(([key, value]) => option('--set', `${key}=${value}`)),
    ...interventions.flatMap((intervention) => option('--do', intervention)),
  ];
}

export const commandLine = (request: RunRequest, file: string): string =>
  shellWords(commandWords(request, file));
