/** A line of a narration as a sentence, with both languages loaded. */
import type { Language } from '../../text/language.ts';
import { say } from '../../text/message.ts';
import type { Line } from './line.ts';

/** @returns The sentence, without time or full stop. */
export const tell = (line: Line, language: Language): string => say(line, language);
