/** `zablab view`: opens a story, a file, a recorded run or logs in the page. */
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { OptionsOf } from '../../arguments/declaration.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import { accountOfStory } from '../../stories/prepareRun.ts';
import { findStory } from '../../stories/storySource.ts';
import { informed } from '../../output/strict.ts';
import { pageAddress, pageLink, type PageParameters } from '../../files/link.ts';
import { builtPage, servePage } from './servePage.ts';
import { shownFor } from './shown.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { DEFAULT_STORY } from '../../arguments/sharedOptions.ts';
import { viewCommand } from './declaration.ts';
import { viewMessage } from './texts.ts';
import { existsSync, readFileSync } from 'node:fs';
import { articleFile, withAddress } from '../../../scenarios/story/link/pageFile.ts';
import { type Place, writeOutput } from '../../files/files.ts';
import { marked } from '../../files/outputKinds.ts';
import { valuesOf } from '../../arguments/values.ts';

export type ViewOptions = OptionsOf<typeof viewCommand>;

/** What the command needs from outside, so that tests can replace it. */
interface ViewHost {
  /** The folder that contains the page. */
  readonly folder: string;
  /** @returns The launcher, which may still fail. Rejects if none could be started. */
  readonly openBrowser: (link: string) => Promise<BrowserProcess>;
}

interface BrowserProcess {
  /** Null while it runs. */
  readonly exitCode: number | null;
  once(event: 'exit', listener: (code: number | null) => void): unknown;
}

const defaultHost = (): ViewHost => ({
  folder: builtPage(),
  openBrowser: async (link) => {
    // Loaded here, because no other command needs it.
    const { default: open } = await import('open');
    return await open(link);
  },
});

/** @returns The exit code: 0 also after Ctrl-C, the normal way to stop the server. */
export async function view(
  words: readonly string[],
  options: ViewOptions,
  context: Context,
  host = defaultHost(),
): Promise<number> {
  // Before the page is served, so that a file that is no story is refused at once.
  const account =
    options.strict === true ? accountOfStory(findStory(words[0] ?? DEFAULT_STORY, context.io), options) : [];
  await (options.export === undefined
    ? show(words, options, context, host)
    : exported(words, options.export, options, context, host));
  return informed(options, () => account, context);
}

async function show(
  words: readonly string[],
  options: ViewOptions,
  context: Context,
  host: ViewHost,
): Promise<void> {
  const { io } = context;
  const { port = null } = valuesOf(viewCommand.options, options);
  // `--port` on the command line takes precedence over ZABLAB_PAGE in the environment.
  const page = port === null ? pageAddress(options.page, io.env) : null;
  const shown = await viewParameters(words, options, context);
  // The page in one file has the article in its player.
  const linkAt = (address: string): string =>
    options.article === true && !address.endsWith(ONE_FILE)
      ? new URL(articleFile(context.language), address).href
      : pageLink(address, shown);
  if (page !== null) {
    const link = linkAt(page);
    if (options.json === true) printJson({ link }, context);
    else io.stdout.write(`${link}\n`);
    if (options.open === true) await openLink(link, host, context);
  } else await serve(linkAt, port, options, host, context);
}

async function exported(
  words: readonly string[],
  file: string,
  options: ViewOptions,
  context: Context,
  host: ViewHost,
): Promise<void> {
  const { io } = context;
  const bytes = exportPage(host.folder, file, io, await viewParameters(words, options, context));
  if (bytes === null) return;
  const kilobytes = Math.ceil(bytes / 1_000);
  if (options.json === true) printJson({ file, bytes }, context);
  else io.stdout.write(`${context.text(viewMessage('view.exported', { file: oneLine(file), kilobytes }))}\n`);
  if (options.open === true) await openLink(pathToFileURL(resolve(io.directory, file)).href, host, context);
}

/** Serves the page until interrupted. */
async function serve(
  linkAt: (address: string) => string,
  port: number | null,
  options: ViewOptions,
  host: ViewHost,
  context: Context,
): Promise<void> {
  const { stdout } = context.io;
  let stopListening = (): void => {};
  const interruption = new Promise<void>((interrupt) => {
    stopListening = context.io.onInterrupt(interrupt);
  });
  try {
    const served = await servePage(host.folder, port);
    try {
      const link = linkAt(served.address);
      const hint = context.text(viewMessage('view.serving'));
      if (options.json === true) printJson({ link }, context);
      else stdout.write(`${link}\n${context.paint(stdout).dim(hint)}\n`);
      if (options.open === true) await openLink(link, host, context);
      await interruption;
      // Ends the line in which the terminal has printed `^C`.
      if (stdout.isTTY) stdout.write('\n');
    } finally {
      served.close();
    }
  } finally {
    stopListening();
  }
}

/** Without a story and without changes, the page opens its first screen. */
async function viewParameters(
  words: readonly string[],
  options: ViewOptions,
  context: Context,
): Promise<PageParameters> {
  const story = await shownFor(words.length === 0 ? [DEFAULT_STORY] : words, options, context);
  const isPlain = words.length === 0 && story.every(([key]) => key === 'story' || key === 'default');
  if (options.article === true && !isPlain) throw new InputError(viewMessage('wrong.article'));
  const first: PageParameters =
    options.article === true ? [['lesson', 'quorum']] : [...story, ['view', 'start']];
  const shown = isPlain ? first : story;
  // Without `--lang` the page uses the language of the browser.
  return options.lang === undefined
    ? shown
    : [...shown.filter(([key]) => key !== 'lang'), ['lang', context.language]];
}

/** A browser that cannot be opened is not a failure, because the link has been printed. */
async function openLink(link: string, { openBrowser }: ViewHost, context: Context): Promise<void> {
  const printError = (): void =>
    context.io.stderr.write(`zablab: ${context.text(viewMessage('view.notOpened'))}\n`);
  try {
    const browser = await openBrowser(link);
    // On Windows and WSL, `open` waits until the launcher has ended. Elsewhere it is still running, and may
    // fail later.
    if (browser.exitCode === null)
      browser.once('exit', (code) => {
        if (code !== 0) printError();
      });
    else if (browser.exitCode !== 0) printError();
  } catch {
    printError();
  }
}

/** The page in one file, as `viz/oneFile.config.ts` builds it. */
const ONE_FILE = 'zablab.html';

/**
 * Writes the page as one file that shows a run: it opens from a disk, without Node and without a network.
 * @param folder - The folder that contains the built page.
 * @returns The size of the file in bytes; null if it is not written.
 * @throws InputError if the page has not been built.
 */
function exportPage(folder: string, file: string, place: Place, shown: PageParameters): number | null {
  const built = join(folder, ONE_FILE);
  if (!existsSync(built)) throw new InputError(viewMessage('wrong.noPage', { folder }));
  const page = Buffer.from(marked(withAddress(readFileSync(built, 'utf8'), pageLink('', shown)), 'markup'));
  return writeOutput(file, '--export', page, place) ? page.length : null;
}
