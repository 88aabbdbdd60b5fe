/**
 * `scenarios/story/builtIn/stories.ts` and `contents.ts`, made from the stories beside them. Node, TypeScript and the bundler have no common way to
 * import all files of a folder, so the imports are written out, by `npm run pin`. Stories stand by their groups; within a group they keep the
 * order that they have in `contents.ts`, which may be changed by hand, and new ones come last.
 */
import { execSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { contents } from '../../../scenarios/story/builtIn/contents.ts';
import { type Story, storyGroups } from '../../../scenarios/story/builtIn/story.ts';

export const folder = new URL('../../../scenarios/story/builtIn/', import.meta.url);
const others = ['contents.ts', 'load.ts', 'stories.ts', 'story.ts'];

interface Listed {
  readonly file: string;
  readonly story: Story;
}

const listed: readonly Listed[] = await Promise.all(
  readdirSync(folder)
    .filter((name) => name.endsWith('.ts') && !others.includes(name))
    .map(async (name) => {
      const file = name.slice(0, -'.ts'.length);
      const exported = (await import(new URL(name, folder).href)) as Readonly<Record<string, Story>>;
      const story = exported[file];
      if (story === undefined) throw new Error(`scenarios/story/builtIn/${name} does not export ${file}`);
      return { file, story };
    }),
);

const places = new Map(contents.map(({ name }, place) => [name, place]));
const placeOf = ({ story: { name } }: Listed): number => places.get(name) ?? contents.length;

const inOrder = listed.toSorted(
  (a, b) =>
    storyGroups.indexOf(a.story.group) - storyGroups.indexOf(b.story.group) ||
    placeOf(a) - placeOf(b) ||
    (a.file < b.file ? -1 : 1),
);

const lines = (write: (listed: Listed) => string): string => inOrder.map(write).join('\n');

const stories = `/** The stories that come with zablab, in the order in which to read them. Written by \`npm run pin\`. */
import type { Story } from './story.ts';
${lines(({ file }) => `import { ${file} } from './${file}.ts';`)}

export const stories: readonly Story[] = [
${lines(({ file }) => `  ${file},`)}
];

export const storyNamed = (name: string): Story | undefined => stories.find((story) => story.name === name);
`;

const entry = ({ file, story: { name, group, title } }: Listed): string =>
  `  { name: ${JSON.stringify(name)}, group: ${JSON.stringify(group)}, title: ${JSON.stringify(title)}, load: () => import('./${file}.ts').then((file) => file.${file}) },`;

const table = `/** The stories by name, group and title, each loaded when it is asked for. Written by \`npm run pin\`; the order within a group is free. */
import type { Story, StoryTitle } from './story.ts';

export const contents: readonly (StoryTitle & { readonly load: () => Promise<Story> })[] = [
${lines(entry)}
];
`;

const formatted = (text: string): string =>
  execSync('npx biome format --stdin-file-path=list.ts', { input: text, encoding: 'utf8' });

/** The text of each of the two files. */
export const storyList: Readonly<Record<string, string>> = {
  'stories.ts': formatted(stories),
  'contents.ts': formatted(table),
};
