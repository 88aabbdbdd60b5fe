/** The words of an intervention, each with its place in the text. */
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { clip } from '../syntax/time.ts';
import type { Mistake } from '../../text/mistakes/mistakes.ts';
import { SPACED_TARGET } from './targets.ts';

export interface Word {
  readonly text: string;
  /** Of its first character, counted from 1. */
  readonly column: number;
}

/** Name of an intervention in error messages. */
export const labelOf = (text: string): string => `--do "${clip(text.trim())}"`;

/** @returns The error about what stands at a column of an intervention. */
export const mistakeAt = (text: string, column: number, problem: Mistake): ScenarioError =>
  new ScenarioError([labelOf(text)], problem, { within: { line: 1, column } });

/** Blanks separate words, except within quotation marks and within the name of a server, such as `an observer`. */
const WORD = new RegExp(String.raw`(?:"(?:[^"\\]|\\.)*"|\b(?:${SPACED_TARGET})\b|[^\s"])+|"`, 'gu');

/** A quotation mark that is not closed is a word by itself. */
export const wordsOf = (text: string): readonly Word[] =>
  [...text.matchAll(WORD)].map((match) => ({ text: match[0], column: match.index + 1 }));
