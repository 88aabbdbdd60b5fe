/** Texts about the file of `--accept`. */
import { count } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/execAcceptedTexts.ts';

export type AcceptedMistake =
  | { readonly is: 'noVersion' | 'hangMessage' }
  | { readonly is: 'notYaml'; readonly reason: string }
  | { readonly is: 'tooManyValues'; readonly max: number }
  | {
      readonly is: 'unknown';
      readonly what: 'fault' | 'operation' | 'cause';
      readonly word: string;
      readonly suggestion: string | null;
      readonly known: readonly string[];
    };

function mistakeInEnglish(p: AcceptedMistake): string {
  switch (p.is) {
    case 'noVersion':
      return 'a list of accepted failures begins with "accepted: 1"';
    case 'hangMessage':
      return 'a hang has no message';
    case 'notYaml':
      return `not valid YAML: ${p.reason}`;
    case 'tooManyValues':
      return `too many values: at most ${p.max} are read, and an alias counts as all its values`;
    case 'unknown':
      return `unknown ${p.what} "${p.word}"${p.suggestion === null ? ` (known: ${p.known.join(', ')})` : `: did you mean "${p.suggestion}"?`}`;
  }
}

interface EntryParams {
  readonly title: string;
  readonly after?: string;
  readonly faults: readonly string[];
  readonly reason: string | null;
  readonly runs: number;
}

export const english = {
  'accepted.mistake': (p: { path: string; line: number; mistake: AcceptedMistake }) =>
    `${p.path}:${p.line}: ${mistakeInEnglish(p.mistake)}`,
  'accepted.known': (p: { path: string }) => `Known failures, which ${p.path} accepts:`,
  'accepted.gone': (p: { path: string }) =>
    `Entries of ${p.path} that did not occur in this search. Remove those whose bug is fixed:`,
  'accepted.entry': (p: EntryParams) => {
    const facts = [p.after && `after ${p.after}`, p.faults.join(', '), p.runs > 0 && count(p.runs, 'run')]
      .filter(Boolean)
      .join('; ');
    return `${p.title}${facts && ` (${facts})`}${p.reason === null ? '' : `: ${p.reason}`}`;
  },
  'accepted.didNotOccur': (p: { entry: string }) => `an accepted failure did not occur: ${p.entry}`,
  'accepted.toPaste': (p: { path: string | null }) =>
    p.path === null
      ? 'To accept these failures, save the following lines in a file, and pass it with --accept FILE:'
      : `To accept these failures, add the following lines to ${p.path}:`,
};

export const acceptedMessage = messagesOf(english, chinese);
