/** A story that comes with zablab: a scenario with a name, and a title, a question and its answer in both languages. */
import type { ListedScenario } from '../resolve/resolveListed.ts';
import type { LocalText } from '../../text/language.ts';

/** What stories are about, in the order in which to read them. */
export const storyGroups = [
  'elections',
  'recovery',
  'writes',
  'catchingUp',
  'sessions',
  'quorums',
  'trouble',
  'operation',
  'corners',
] as const;

export type StoryGroup = (typeof storyGroups)[number];

export type Story = ListedScenario & {
  readonly name: string;
  readonly group: StoryGroup;
  readonly title: Required<LocalText>;
  readonly asks: Required<LocalText>;
  readonly answer?: Required<LocalText>;
  readonly source: string;
};

/** What a list shows of a story. */
export type StoryTitle = Pick<Story, 'name' | 'group' | 'title'>;
