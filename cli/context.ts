/** What every command gets: the host process, the language, and the texts in it. */
import { createRequire } from 'node:module';
import type { Language } from '../scenarios/index.ts';
import type { Io, Output } from './io.ts';
import { type CliMessage, tell } from './language/message.ts';
import { termExplainer } from './language/zh-CN/terms.ts';
import { type Paint, paintFor } from './output/paint.ts';

export interface Context {
  readonly io: Io;
  readonly language: Language;
  /** @returns The message in the language of this command. */
  text(message: CliMessage): string;
  /** Explains the terms that a text is the first of this output to mention. */
  explainTerms(text: string): string;
  paint(output: Output): Paint;
}

export function contextOf(io: Io, language: Language): Context {
  return {
    io,
    language,
    text: (message) => tell(message, language),
    explainTerms: language === 'zh-CN' ? termExplainer() : (text) => text,
    paint: (output) => paintFor(output, io.env),
  };
}

/** The version of this package. Version, story and seed determine the digest. */
export function ownVersion(): string {
  const { version } = createRequire(import.meta.url)('zablab/package.json') as { readonly version: string };
  return version;
}

/** Prints the document of `--json`, with the version that made it. */
export function printJson(document: object, { io }: Context): void {
  io.stdout.write(`${JSON.stringify({ version: ownVersion(), ...document }, null, 2)}\n`);
}

/** @returns The context for lines of text. With `--json` they go to standard error. */
export const forLines = (context: Context, { json }: { readonly json?: boolean }): Context =>
  json === true ? { ...context, io: { ...context.io, stdout: context.io.stderr } } : context;
