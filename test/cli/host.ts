/**
 * A host for the command line that remembers what was written, and a folder of its own for the files of a
 * test.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { styleText } from 'node:util';
import type { Io, Output } from '../../cli/terminal/io.ts';

/** The function that the command calls. */
export type Program = (argv: readonly string[], io: Io) => Promise<number>;

export interface Answer {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export interface Terminal {
  readonly env?: Io['env'];
  readonly directory?: string;
  readonly isTTY?: boolean;
  /** Whether standard error is a terminal, if that differs from standard output. */
  readonly isErrorTTY?: boolean;
  readonly columns?: number;
  /** Called with what is written to standard output. */
  readonly onOut?: (text: string) => void;
  /** Interrupts as soon as the command listens for it. */
  readonly interrupts?: boolean;
  /** Interrupts as a signal would, soon after this has been written to standard output. */
  readonly interruptsAfter?: RegExp;
}

export const inColour: Pick<Output, 'styleText'> = {
  styleText: (style, text) => styleText(style, text, { validateStream: false }),
};

/**
 * Types `zablab` and these words, in this process. @param program - From source or from the built package.
 */
export async function answerOf(
  program: Program,
  argv: readonly string[],
  terminal: Terminal = {},
): Promise<Answer> {
  const {
    env = {},
    directory = process.cwd(),
    isTTY = false,
    isErrorTTY = isTTY,
    columns = 80,
    onOut,
    interrupts = false,
    interruptsAfter,
  } = terminal;
  let out = '';
  let err = '';
  let interrupt = (): void => {};
  const code = await program(argv, {
    stdout: {
      isTTY,
      ...(isTTY && inColour),
      columns,
      write: (text) => {
        onOut?.(text);
        out += text;
        if (interruptsAfter?.test(text) === true) setImmediate(() => interrupt());
      },
    },
    stderr: {
      isTTY: isErrorTTY,
      ...(isErrorTTY && inColour),
      columns,
      write: (text) => {
        err += text;
      },
    },
    env,
    directory,
    onInterrupt: (listener) => {
      interrupt = listener;
      if (interrupts) listener();
      return () => {};
    },
  });
  return { code, out, err };
}

/** Runs the built command in a process of its own. */
export function zablabProcess(argv: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<Answer> {
  const child = spawn(process.execPath, [binary, ...argv], {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let out = '';
  let err = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    out += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    err += text;
  });
  return new Promise((settle, fail) => {
    child.on('error', fail);
    child.on('close', (code) => settle({ code: code ?? -1, out, err }));
  });
}

export const repository = resolve(import.meta.dirname, '../..');
export const binary = join(repository, 'dist/bin/main.cjs');

/**
 * @returns The built command, to run in this process. Its threads load JavaScript, which takes a tenth of the
 * time that the sources take.
 */
export async function builtProgram(): Promise<Program> {
  const { main } = (await import(join(repository, 'dist/bin/zablab.js'))) as { readonly main: Program };
  return main;
}

/** A temporary folder with these files in it. */
export function folderWith(files: Readonly<Record<string, string | Uint8Array>>): {
  readonly path: string;
  remove(): void;
} {
  const path = mkdtempSync(join(tmpdir(), 'zablab-cli-'));
  for (const [name, contents] of Object.entries(files)) writeFileSync(join(path, name), contents);
  return { path, remove: () => rmSync(path, { recursive: true, force: true }) };
}
