/** An invariant as a test: it passes if it holds in every run, and otherwise reports the shortest one found. */
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Context, languageFor, contextOf } from '../../terminal/context.ts';
import { inputErrorLine } from '../../terminal/errors.ts';
import type { Output } from '../../terminal/io.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { LINK_CHARACTERS_MAX, LOCAL_PAGE, pageAddress, pageLink } from '../../files/link.ts';
import { placedIn, placesInFile } from '../../live/programs/places.ts';
import { scopes } from '../../live/programs/programScope.ts';
import { DEFAULT_FOLDER, FailureFolder } from '../../search/failureFolder.ts';
import { type Found, type InvariantOptions, type ProgramInvariant, requireValid, RUNS } from './options.ts';
import { InvariantProgress } from './progress.ts';
import { searchProgram, searchStory } from './searches.ts';
import { watchForLoops } from './watchdog.ts';

/** @param path - The file of the test. @throws Error that describes the failure. */
export async function requireInvariant(name: string, options: InvariantOptions, path: string): Promise<void> {
  const { runs = RUNS, folder = DEFAULT_FOLDER } = options;
  const given: unknown = options.seed ?? '1';
  const seed = typeof given === 'number' ? String(given) : (given as string);
  const context = contextOf(testIo(), languageFor([], process.env));
  const progress = new InvariantProgress(name, context);
  const running = { seed, isInCode: false };
  const stopWatching = await watchForLoops((stack) => {
    const place = running.isInCode ? placesInFile(path)(stack) : null;
    if (place === null && (!running.isInCode || scopes.getStore() === undefined)) return null;
    return context.text({
      id: 'invariant.stuck',
      params: { place: placedIn(path, place), name, seed: running.seed },
    });
  });
  let found: Found | null;
  try {
    // A number is a seed, too.
    requireValid({ ...options, seed });
    const setting = {
      name,
      running,
      path,
      runs,
      seed,
      hasFaults: options.faults !== false,
      folder: new FailureFolder(folder, context.io),
    };
    found = await (isOfProgram(options)
      ? searchProgram(options, setting, progress, context)
      : searchStory(options, setting, progress, context));
  } catch (error) {
    const line = inputErrorLine(error, context.language);
    throw line === null ? error : new Error(line, { cause: error });
  } finally {
    stopWatching();
  }
  const isCanary = options.violated === true;
  if (found === null && isCanary) throw new Error(context.text({ id: 'invariant.held', params: { runs } }));
  if (found === null || (isCanary && !found.isMistake)) return;
  const text = textOf(found, runs, pageAddress(options.page, process.env) ?? LOCAL_PAGE, context);
  const error = new Error(
    isCanary ? `${context.text({ id: 'invariant.notViolation', params: {} })} ${text}` : text,
  );
  // It would name only files of zablab.
  error.stack = `${error.name}: ${error.message}`;
  throw error;
}

const isOfProgram = (options: InvariantOptions): options is ProgramInvariant =>
  'program' in options && options.program !== undefined;

function textOf(found: Found, runs: number, page: string, context: Context): string {
  const { run, seed, at, message, steps, file } = found;
  const link = found.page === null ? null : pageLink(page, found.page);
  const view = shellWords(['zablab', 'view', file]);
  return [
    context.text({ id: 'invariant.violated', params: { run, runs, seed, at, message } }),
    '',
    ...steps.map((line) => `  ${line}`),
    '',
    `  ${view}  ${context.text({ id: 'program.view', params: {} })}`,
    ...(link === null || link.length > LINK_CHARACTERS_MAX ? [] : [`  ${link}`]),
  ].join('\n');
}

/** A test runner handles signals and the terminal itself. */
function testIo(): Context['io'] {
  const outputOf = (stream: NodeJS.WriteStream): Output => ({
    isTTY: false,
    columns: 100,
    write: (text) => {
      stream.write(text);
    },
  });
  return {
    stdout: outputOf(process.stdout),
    stderr: outputOf(process.stderr),
    env: process.env,
    directory: process.cwd(),
    onInterrupt: () => () => {},
  };
}

const own = dirname(fileURLToPath(import.meta.url)).replace(/[\\/]invariants$/, '');

/** @returns The file that called this package. */
export function fileOfCaller(): string {
  for (const line of (new Error('where').stack ?? '').split('\n').slice(1)) {
    const [, place = ''] = /\(?((?:file:\/\/|[A-Za-z]:\\|\/)[^()]*?):\d+:\d+\)?$/.exec(line) ?? [];
    const path = place.startsWith('file:') ? fileURLToPath(place) : place;
    if (path !== '' && !path.startsWith(own)) return path;
  }
  return 'test';
}
