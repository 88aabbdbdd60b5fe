/** Types commands into `zablab shell`, in this process. */
import { Readable } from 'node:stream';
import { shell, type ShellOptions } from '../../../../cli/commands/shell/shell.ts';
import { contextOf } from '../../../../cli/terminal/context.ts';
import type { Io, Output } from '../../../../cli/terminal/io.ts';

export interface Transcript {
  readonly code: number;
  /** Both outputs, in the order in which they were written. */
  readonly text: string;
}

export async function typed(lines: readonly string[], options: ShellOptions = {}): Promise<Transcript> {
  let text = '';
  const output: Output = {
    isTTY: false,
    columns: 80,
    write: (written) => {
      text += written;
    },
  };
  const io: Io = {
    stdout: output,
    stderr: output,
    env: {},
    directory: process.cwd(),
    onInterrupt: () => () => {},
  };
  const code = await shell([], options, contextOf(io, 'en'), Readable.from(lines.map((line) => `${line}\n`)));
  return { code, text };
}
