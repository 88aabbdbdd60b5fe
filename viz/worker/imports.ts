/** Opened stories and failures that are too large for a link. They are kept under a number until the page is closed. */
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { LinkAge, RunChanges } from '../../scenarios/story/link/changesIn.ts';
import { casesFromLink, type LinkedCases } from '../../scenarios/story/link/storyLink.ts';
import type { Capsule } from '../../search/capsule/capsule.ts';
import { capsuleFromLink } from '../../search/capsule/link.ts';
import { memoryLink } from '../trace/memoryLink.ts';
import { storyOfLink, usualBugsWith } from '../../scenarios/run/migration/changes.ts';

/** A failure is replayed at one go, some times over: a longer one would keep everything else waiting. Those that are found are a hundred times shorter. */
export const REPLAY_EVENTS_MAX = 200_000;

const stories = new Map<string, Scenario>();
const cases = new Map<string, LinkedCases | null>();
const capsules = new Map<string, Capsule>();

const nextLink = (): string => memoryLink(stories.size + capsules.size + 1);

/** @param own - Its link, which does not know the steps as they were written. @returns What stands for it in a request. */
export function rememberStory(story: Scenario, own: string | null, among: LinkedCases | null): string {
  const link = own ?? nextLink();
  stories.set(link, story);
  cases.set(link, among);
  return link;
}

/** @returns What stands for it in a request. */
export function rememberCapsule(capsule: Capsule): string {
  const link = nextLink();
  capsules.set(link, capsule);
  return link;
}

/** @throws ScenarioError where this is not such a link. */
export function storyInLink(link: string, changes: RunChanges, age: LinkAge): Scenario {
  // The changes of an older link decide the bugs of its story.
  const key = age.defaultRelease === null ? `${link} ${usualBugsWith(changes) ?? ''}` : link;
  const story = stories.get(key) ?? storyOfLink(link, changes, age);
  stories.set(key, story);
  return story;
}

/** @returns Null if its story is no case of another. @throws ScenarioError where this is not such a link. */
export function casesInLink(link: string): LinkedCases | null {
  if (!cases.has(link)) cases.set(link, casesFromLink(link));
  return cases.get(link) ?? null;
}

/** @throws ScenarioError where this is not such a link. */
export const capsuleInLink = (link: string): Capsule =>
  capsules.get(link) ?? capsuleFromLink(link, REPLAY_EVENTS_MAX);
