/** Command lines that are refused, and the commands that the program prints. */
import { expect } from 'vitest';
import { bugStories, stories } from '../../scenarios/story/builtIn/stories.ts';
import { bugRecords } from '../../model/bugs/lookup.ts';
import { interventionVerbs } from '../../scenarios/story/intervention/verbs.ts';
import { verbRecords } from '../../scenarios/story/verbs/all.ts';
import { synonymsOf } from '../../scenarios/text/meanings.ts';
import { folderWith, zablab } from './terminal.ts';

type Line = readonly string[];

const swapped = (word: string): string => word.slice(0, 1) + word.charAt(2) + word.charAt(1) + word.slice(3);
const doing = (text: string): Line => ['run', '--do', text];
const examples = interventionVerbs.map(({ verb }) => ({ verb, rest: verbRecords[verb].example }));
const ids = [...bugRecords.flatMap(({ jiraIds }) => jiraIds), 'ZOOKEEPER-1675', 'ZOOKEEPER-99999'];
const all = [...stories, ...bugStories];

/** By the kind of mistake. A few of them happen to be right. */
export const mistakes: Readonly<Record<string, readonly Line[]>> = {
  synonym: examples.flatMap(({ verb, rest }) => synonymsOf(verb).map((word) => doing(`10s ${word} ${rest}`))),
  'misspelt verb': examples.map(({ verb, rest }) => doing(`10s ${swapped(verb)} ${rest}`)),
  order: examples.flatMap(({ verb, rest }) =>
    [`${verb} ${rest} at 10s`, `${rest} ${verb} 10s`, `${verb} ${rest}`].map(doing),
  ),
  'missing words': examples.flatMap(({ verb }) => [`10s ${verb}`, `10s ${verb} leader`].map(doing)),
  'no quotes': examples.map(({ verb, rest }) => ['run', '--do', '10s', verb, ...rest.split(' ')]),
  'JIRA id': ids.map((id, index) => [
    'run',
    [id, id.replace('ZOOKEEPER', 'zk'), id.slice(10)][index % 3] ?? id,
  ]),
  topic: all.flatMap(({ title }) => [['run', title.en], [title['zh-CN']], ['help', title.en]]),
  'misspelt story': all.map(({ name }) => ['run', swapped(name)]),
};

const wordsOf = (command: string): Line =>
  (command.match(/"[^"]*"|(?:'[^']*'|\\')+|\S+/g) ?? []).map((word) =>
    word.startsWith('"') ? word.slice(1, -1) : word.replaceAll(/\\(')|'/g, '$1'),
  );

/** @returns A refusal without the command that ends it. */
export const withoutAdvice = (line: string): string => line.trimEnd().replace(/\.? Try: zablab .*/, '');

const worked = new Set<string>();

/** Types a command that the program has printed. */
export async function expectToWork(command: string): Promise<void> {
  if (worked.has(command)) return;
  worked.add(command);
  const [program, ...words] = wordsOf(command);
  // A search may save what it finds.
  const folder = folderWith({});
  const briefly = words[0] === 'fuzz' ? ['--runs', '1', '--workers', '1'] : [];
  const { code, err } = await zablab([...words, ...briefly], { directory: folder.path }).finally(() =>
    folder.remove(),
  );
  expect([program, code], `${command}\n${err}`).toEqual(['zablab', expect.toBeOneOf([0, 1, 3])]);
}

/** @returns The command that ends the refusal, which has been typed; null if the line was not refused. */
export async function adviceFor(line: Line): Promise<string | null> {
  const { code, err } = await zablab(line);
  if (code !== 2) {
    expect(code, `${line.join(' ')}\n${err}`).not.toBe(70);
    return null;
  }
  const [, command = ''] = /^[^\n]*(?:Try: |可以试试：)(zablab [^\n]*)\n$/.exec(err) ?? [];
  expect(command, err).not.toBe('');
  await expectToWork(command);
  return command;
}

/** @returns The commands at the beginning of a line of the output that need no file and no placeholder filled in. */
export async function commandsPrintedBy(line: Line): Promise<readonly string[]> {
  const { out } = await zablab(line, { columns: 200 });
  const commands = out.match(/(?<=^ {2})zablab (?:run|list|help)(?: \S+)*/gm) ?? [];
  return commands.filter((command) => !/\[|TIME|\.(?:ya?ml|ts|ndjson)\b/.test(command));
}
