/** The built-in stories in their groups. */
import type { StoryTitle } from '../../api/index.ts';

interface Group {
  readonly group: StoryTitle['group'];
  readonly stories: readonly StoryTitle[];
}

/** @returns The groups and their stories, both in the order in which the stories come. */
export const groupsOf = (stories: readonly StoryTitle[]): readonly Group[] =>
  [...new Set(stories.map(({ group }) => group))].map((group) => ({
    group,
    stories: stories.filter((story) => story.group === group),
  }));
