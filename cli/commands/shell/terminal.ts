/** The prompt for a person: Tab completes, arrows go through what was typed, Ctrl-C stops waiting, Ctrl-D ends. */
import { clearLine, createInterface, cursorTo, type Interface } from 'node:readline';
import type { Context } from '../../terminal/context.ts';
import type { CommandLine } from './commandLine.ts';
import { completionsOf } from './completion.ts';

/** @param printWith - Called with what prints a text without damaging the line that is being typed. Returns when the shell ends. */
export async function prompt(
  commandLine: CommandLine,
  { io }: Context,
  printWith: (print: (text: string) => void) => void,
): Promise<void> {
  let isRunning = false;
  let isClosed = false;
  const reader = createInterface({
    input: process.stdin,
    output: process.stdout,
    removeHistoryDuplicates: true,
    completer: (line: string, answer: (error: null, result: [string[], string]) => void) => {
      void completionsOf(line, commandLine).then((result) => answer(null, result));
    },
  });
  const ask = (isSameLine = false): void => {
    if (isClosed) return;
    reader.setPrompt(promptOf(commandLine));
    reader.prompt(isSameLine);
  };
  printWith((text) => {
    if (isRunning) return io.stdout.write(text);
    clearLine(process.stdout, 0);
    cursorTo(process.stdout, 0);
    io.stdout.write(text);
    ask(true);
  });
  const closed = new Promise<void>((resolve) => {
    reader.on('close', () => {
      isClosed = true;
      resolve();
    });
  });
  reader.on('SIGINT', () => {
    if (isRunning) return commandLine.session.interrupt();
    if (reader.line === '') return reader.close();
    clearTyped(reader);
    ask();
  });
  let work = Promise.resolve();
  reader.on('line', (line) => {
    // `heal` may be what a command waits for.
    if (isRunning && commandLine.isVerb(line)) {
      void commandLine.type(line);
      return;
    }
    work = work.then(async () => {
      if (commandLine.isEnded) return;
      isRunning = true;
      await commandLine.type(line);
      isRunning = false;
      if (commandLine.isEnded) reader.close();
      else ask();
    });
    // A fault of the shell itself ends it.
    work.catch(() => reader.close());
  });
  ask();
  await closed;
  if (!commandLine.isEnded) io.stdout.write('\n');
  await work;
}

function clearTyped(reader: Interface): void {
  reader.write(null, { ctrl: true, name: 'e' });
  reader.write(null, { ctrl: true, name: 'u' });
}

/** `[zk: localhost:2181(CONNECTED) 3] `, with the number that the next command will have. */
function promptOf({ clients, place, session, history }: CommandLine): string {
  const name = clients.name === '1' ? 'zk' : `client ${clients.name}`;
  const server = place.simulation === null ? session.server : `server ${session.server}`;
  return `[${name}: ${server}(${session.state}) ${history.lines.length}] `;
}
