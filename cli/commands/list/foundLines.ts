/** What `zablab list WORDS` prints: the best matches on one screen, and commands to try. */
import type { Story } from '../../../scenarios/story/builtIn/story.ts';
import { textIn } from '../../../scenarios/text/language.ts';
import type { Context } from '../../terminal/context.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { padEnd, widthOf, wrap } from '../../terminal/width.ts';
import { meaningOf } from '../../arguments/verbPage.ts';
import { bugsOf, commandForBug, type Found, leftOutOf, wordsIn } from './search.ts';
import { mistakeText } from '../../../scenarios/text/bugs.ts';
import { bugSentence, listMessage } from './texts.ts';
import { noServiceInChinese } from './zh-CN/texts.ts';

type Row = readonly [name: string, text: string, below?: readonly string[]];

const SCREEN_LINES = 40;
const ROWS_MAX = { stories: 10, verbs: 3, bugs: 2, leftOut: 16 } as const;
/** This many stories are shown with their question and answer, if they fit. */
const ANSWERS_MAX = 4;
const INDENT = '    ';

/** Many causes share these symptoms, so the words of a question seldom select the right story. */
const NO_SERVICE =
  /(?:\bno|not|n['’]t|never|unable|fail\w*|without) (?:\w+ ){0,3}?(?:leader|quorum|(?:re)?join|elect|form|serving|running|ready|recover|start|come up)\w*|\blooking\b|leaderless|(?:quorum|election) (?:\w+ ){0,2}?(?:broken|lost|fail\w*)|crashloop\w*|cannot open channel|notification time ?out/i;
const OUTSIDE =
  /\b(?:m?tls|ssl|sasl|kerberos|jaas|certificate|netty|(?:ha)?prox[yi]|istio|envoy|linkerd|sidecar|operator|observer ?master|multiaddress)\w*/i;
const REFUSAL = /NewConfigNoQuorum|Reconfig(?:InProgress|Disabled)/i;

export function outsideIn(query: string) {
  const word = OUTSIDE.exec(query)?.[0].slice(0, 40);
  return word === undefined ? null : listMessage('list.outside', { word });
}

/** The question of a story, its answer, and the bug that it shows with the releases that have it. */
function answerLines(story: Story, context: Context): readonly string[] {
  const { language, io } = context;
  const lines = (text: string) => wrap(text, Math.max(20, io.stdout.columns - INDENT.length));
  const [bug] = bugsOf(story);
  return [
    ...lines(textIn(story.asks, language)).map(context.paint(io.stdout).dim),
    ...(story.answer === undefined ? [] : lines(textIn(story.answer, language))),
    ...(bug === undefined ? [] : lines(mistakeText(bug, language))),
  ].map((line) => INDENT + line);
}

const shortened = (lines: readonly string[], most: number): readonly string[] =>
  lines.length <= most ? lines : [...lines.slice(0, most - 1), `${lines[most - 1]}…`];

export function foundLines(
  { stories, verbs, bugs, ...found }: Found,
  query: string,
  isAll: boolean,
  context: Context,
): readonly string[] {
  const { language, io } = context;
  const { bold, cyan, dim } = context.paint(io.stdout);
  const notes = [outsideIn(query), REFUSAL.test(query) ? listMessage('list.reconfig') : null];
  // A note says what no story shows.
  const isWeak = found.isWeak || notes.some(Boolean);
  const first = notes.flatMap((note) => (note ? [...wrap(context.text(note), io.stdout.columns), ''] : []));
  const details = query.replace(NO_SERVICE, '').replace(noServiceInChinese, '');
  const isSymptom = details !== query;
  const isTitle = stories.some(({ title }) => Object.values(title).includes(query));
  const hasCauses = isSymptom && !isTitle && (isWeak || wordsIn(details).length <= 1);
  if (hasCauses) {
    const [heading = '', ...causes] = context.text(listMessage('list.causes')).split('\n');
    const item = (text: string) => wrap(text, io.stdout.columns - 2).map((s, at) => (at ? '  ' : '- ') + s);
    first.push(...wrap(heading, io.stdout.columns).map(bold), ...causes.flatMap(item), '');
    const names = wordsIn(details).length > 1 ? stories.slice(0, 2).map(({ name }) => name) : [];
    const nearest = names.length === 0 ? [] : [listMessage('list.nearest', { names })];
    const last = [...nearest, listMessage('list.next')].map((one) => context.text(one));
    if (!isAll) return [...first, ...wrap(last.join(' '), io.stdout.columns)];
  }
  const section = (
    id: 'stories' | 'weak' | 'verbs' | 'withoutStory' | 'leftOut',
    all: readonly Row[],
    rowsMax: number,
  ) => {
    const rows = isAll ? all : all.slice(0, rowsMax);
    const width = Math.max(...rows.map(([name]) => widthOf(name)));
    const lines = rows.flatMap(([name, text, below = []]) => {
      const wrapped = wrap(text, Math.max(20, io.stdout.columns - width - 5));
      const shown = isAll || all.length === 1 ? wrapped : shortened(wrapped, 1);
      return [
        ...shown.map((line, index) => `  ${cyan(padEnd(index === 0 ? name : '', width))}  ${line}`),
        ...below,
      ];
    });
    const others = all.length - rows.length;
    const more = others === 0 ? '' : ` (${context.text(listMessage('list.others', { stories: others }))})`;
    const heading =
      id === 'leftOut' ? listMessage('list.leftOut', { release: query }) : listMessage(`list.${id}`);
    return rows.length === 0 ? [] : [bold(context.text(heading)) + dim(more), ...lines];
  };
  const next = [
    ...(isWeak ? [] : stories.slice(0, 1).map(({ name }) => ['run', name])),
    ...(isWeak ? [['list']] : []),
    ...((isSymptom || isWeak) && !hasCauses ? [['list', 'no', 'leader']] : []),
    ...(REFUSAL.test(query) ? [['help', 'reconfig']] : []),
    ...verbs.slice(0, 1).map(({ verb }) => ['help', verb]),
    ...(stories.length > 0 || isWeak
      ? []
      : bugs.slice(0, 1).map((name) => commandForBug(name) ?? ['list', 'bugs'])),
  ];
  // A line of a log can be harmless, or have a cause that no story has.
  const isGuess =
    !isWeak && stories.length > 0 && (/exception|error/i.test(query) || wordsIn(query).length > 3);
  const rest = [
    ...section(
      'verbs',
      verbs.map((verb) => [verb.verb, meaningOf(verb, language)]),
      ROWS_MAX.verbs,
    ),
    ...section(
      'withoutStory',
      bugs.map((name) => [name, mistakeText(name, language)]),
      ROWS_MAX.bugs,
    ),
    ...section(
      'leftOut',
      leftOutOf(query).map((name) => [name, bugSentence(name, language)]),
      ROWS_MAX.leftOut,
    ),
    '',
    ...(isGuess ? wrap(context.text(listMessage('list.guess')), io.stdout.columns) : []),
    bold(context.text(listMessage('list.try'))),
    ...(next.length > 0 ? next : [['list']]).map((words) => `  ${cyan(shellWords(['zablab', ...words]))}`),
  ];
  // The best answer is always shown, the next ones while they fit, and titles fill what is left.
  let room = SCREEN_LINES - first.length - rest.length - 1;
  const answers: (readonly string[])[] = [];
  for (const story of stories.slice(0, ANSWERS_MAX)) {
    const lines = answerLines(story, context);
    if (!isAll && answers.length > 0 && lines.length >= room) break;
    answers.push(lines);
    room -= lines.length + 1;
  }
  const rows = stories.map(
    ({ name, title }, index): Row => [name, textIn(title, language), answers[index] ?? []],
  );
  const shown = Math.min(ROWS_MAX.stories, answers.length + Math.max(0, room));
  return [...first, ...section(isWeak ? 'weak' : 'stories', rows, shown), ...rest];
}
