/** `zablab list`: prints the built-in stories, or those that match some words. */
import { bugStories, stories } from '../../../scenarios/story/builtIn/stories.ts';
import type { Story, StoryGroup } from '../../../scenarios/story/builtIn/story.ts';
import { textIn } from '../../../scenarios/text/language.ts';
import { suggest } from '../../../scenarios/text/suggest.ts';
import { fixText, issueText } from '../../../scenarios/text/bugs.ts';
import { groupBy } from '../../../sim/data/groupBy.ts';
import type { OptionsOf } from '../../arguments/declaration.ts';
import { storyFolder } from '../../files/storyFolder.ts';
import type { Context } from '../../terminal/context.ts';
import { EXIT, InputError } from '../../terminal/errors.ts';
import { padEnd, widthOf, wrap } from '../../terminal/width.ts';
import type { listCommand } from './declaration.ts';
import { foundLines, outsideIn } from './foundLines.ts';
import { bugsOf, type Found, leftOutOf, search } from './search.ts';
import { listMessage } from './texts.ts';
import { releasesFixing } from '../../../model/bugs/affected.ts';
import { openBugs } from '../../../model/bugs/variants.ts';

/** If titles would get fewer columns than this, they are printed below the names. */
const TITLE_COLUMNS_MIN = 24;
const COLUMNS_MAX = 100;
const GAP = '  ';
/** The overview only counts their stories, so that it fits on a screen. */
const COUNTED: readonly StoryGroup[] = ['openBugs', 'fixedBugs', 'inventedBugs'];

const all = [...stories, ...bugStories];
const groupsOf = (some: readonly Story[]): readonly StoryGroup[] => [
  ...new Set(some.map(({ group }) => group)),
];
const inGroup = (name: string): readonly Story[] => all.filter(({ group }) => group === name);

export function list(
  words: readonly string[],
  options: OptionsOf<typeof listCommand>,
  context: Context,
): number {
  const { io, language } = context;
  const word = words.join(' ');
  const grouped = storiesOf(word);
  if (grouped.length > 0 && options.all === true) throw new InputError(listMessage('wrong.groupAndAll'));
  const found = words.length === 0 || grouped.length > 0 ? null : matching(word);
  const chosen = words.length === 0 ? (options.all === true ? all : null) : (found?.stories ?? grouped);
  if (options.json === true) {
    const listed = (chosen ?? stories).map(({ name, title, group }) => ({
      name,
      title: textIn(title, language),
      group,
      ...(group === 'fixedBugs' && { fixedInReleases: releasesFixing([name]) }),
    }));
    io.stdout.write(`${JSON.stringify(listed, null, 2)}\n`);
    return EXIT.ok;
  }
  if (found !== null) {
    io.stdout.write(`${foundLines(found, word, options.all === true, context).join('\n')}\n`);
    return EXIT.ok;
  }
  const hints = (['list.next', chosen === null ? 'list.more' : 'list.files'] as const).flatMap((id) =>
    wrap(context.text(listMessage(id)), io.stdout.columns),
  );
  // A path is never wrapped, so that it can be copied.
  if (chosen !== null) hints.push(storyFolder());
  const lines = chosen === null ? overview(context) : withTitles(chosen, context);
  io.stdout.write([...lines, ...hints.map(context.paint(io.stdout).dim), ''].join('\n'));
  return EXIT.ok;
}

/** One of the stories that teach shows an open bug, too. */
const showsOpenBug = ({ ensemble }: Story): boolean =>
  openBugs.some((bug) => ensemble.variants?.includes(bug));

function storiesOf(word: string): readonly Story[] {
  const plain = word.replaceAll('-', '').toLowerCase();
  return all.filter(
    (story) =>
      story.group.toLowerCase() === plain ||
      (plain === 'bugs' && bugStories.includes(story)) ||
      (['bugs', 'openbugs'].includes(plain) && stories.includes(story) && showsOpenBug(story)),
  );
}

/** @throws InputError if nothing matches. */
function matching(word: string): Found {
  const found = search(word);
  if (found.stories.length + found.verbs.length + found.bugs.length + leftOutOf(word).length > 0)
    return found;
  const suggestion = suggest(word, [...groupsOf(all), 'bugs']);
  throw new InputError(outsideIn(word) ?? { id: 'wrong.topic', params: { word, suggestion } });
}

function overview(context: Context): readonly string[] {
  const { stdout } = context.io;
  const columns = Math.min(stdout.columns, COLUMNS_MAX) - GAP.length;
  const lines = groupsOf(all).flatMap((group) => {
    const names = inGroup(group).map(({ name }) => name);
    if (COUNTED.includes(group)) return heading(group, context, names.length);
    const rows = wrap(names.join(', '), columns);
    return [...heading(group, context), ...rows.map((row) => GAP + context.paint(stdout).cyan(row))];
  });
  return [...lines, ''];
}

function withTitles(chosen: readonly Story[], context: Context): readonly string[] {
  const { stdout } = context.io;
  const { cyan, dim } = context.paint(stdout);
  const nameWidth = Math.max(...chosen.map(({ name }) => widthOf(name)));
  const titleWidth = stdout.columns - nameWidth - 2 * GAP.length;
  const linesOf = ({ name, title, group }: Story): readonly string[] => {
    const fix = group === 'fixedBugs' ? fixText([name], context.language) : null;
    const aside = fix === null ? '' : context.text({ id: 'text.aside', params: { text: fix } });
    const text = textIn(title, context.language) + aside;
    if (titleWidth < TITLE_COLUMNS_MIN)
      return [cyan(name), ...wrap(text, stdout.columns - 2 * GAP.length).map((line) => GAP + line)];
    return wrap(text, titleWidth).map(
      (line, index) => cyan(padEnd(index === 0 ? name : '', nameWidth)) + GAP + line,
    );
  };
  const issueOf = (story: Story) =>
    story.group === 'openBugs' ? issueText(bugsOf(story).slice(0, 1), context.language) : null;
  return [...groupBy(chosen, ({ group }) => group)].flatMap(([group, ofGroup]) => [
    ...heading(group, context),
    ...[...groupBy(ofGroup, issueOf)].flatMap(([issue, alike]) => [
      ...(issue === null ? [] : wrap(issue, stdout.columns).map(dim)),
      ...alike.flatMap(linesOf).map((line) => GAP + line),
    ]),
    '',
  ]);
}

/** @param count - Of its stories, if they are not listed. */
function heading(group: StoryGroup, context: Context, count?: number): readonly string[] {
  const { stdout } = context.io;
  const own = context.text(listMessage(`list.${group}`));
  const text =
    count === undefined ? own : context.text(listMessage('list.counted', { heading: own, stories: count }));
  return wrap(`${group}: ${text}`, stdout.columns).map(context.paint(stdout).bold);
}
