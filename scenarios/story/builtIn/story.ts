/** A story that comes with zablab: a scenario with a name, and a title, a question and its answer in both languages. */
import type { ListedScenario } from '../resolve/resolveListed.ts';
import type { LocalText } from '../../text/language.ts';

/** A folder of `scenarios/stories` whose stories teach how ZooKeeper works. */
type LessonGroup =
  | 'elections'
  | 'recovery'
  | 'writes'
  | 'catchingUp'
  | 'sessions'
  | 'quorums'
  | 'trouble'
  | 'operation'
  | 'corners';

/** A folder of `scenarios/stories` whose stories each show one bug. */
type BugGroup = 'openBugs' | 'fixedBugs' | 'inventedBugs';

export type StoryGroup = LessonGroup | BugGroup;

export type Story = ListedScenario & {
  readonly name: string;
  readonly group: StoryGroup;
  readonly title: Required<LocalText>;
  readonly asks: Required<LocalText>;
  readonly answer?: Required<LocalText>;
  readonly source: string;
};

/** What a list shows of a story that teaches. */
export type StoryTitle = Pick<Story, 'name' | 'title'> & { readonly group: LessonGroup };
