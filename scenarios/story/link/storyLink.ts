/** A story in a link, as its author wrote it, with its release and its bugs. */
import { checkPlain, STORY_VALUES_MAX } from '../shape/checkPlain.ts';
import { checkScenario } from '../shape/checkScenario.ts';
import { checkShape } from '../shape/checkShape.ts';
import { listOf, record, text, word } from '../shape/shape.ts';
import type { LocalText } from '../../text/language.ts';
import { resolveScenario } from '../resolve/resolve.ts';
import { withReleaseAndBugs } from '../resolve/releaseAndBugs.ts';
import { asScenario, type PlainStory } from '../authored/plainStory.ts';
import type { Scenario } from '../authored/scenario.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { PACKED_CHARACTERS_MAX, packed, unpacked } from './packed.ts';

/** Of a story with `forEach`, a link has one case as its story. It has these, too, so that the reader can choose another. */
export interface LinkedCases {
  /** The name of the case in the link. */
  readonly shown: string;
  readonly all: readonly {
    readonly name: string;
    readonly label: LocalText;
    readonly verdict: (typeof verdicts)[number];
  }[];
  /** The story with `forEach`, which `casesOf` checks. */
  readonly written: unknown;
}

const verdicts = ['passed', 'failed', 'noVerdict'] as const;
const label = record({ en: text(2_000), 'zh-CN': text(2_000) }, ['en']);
const caseShape = record({ name: text(300), label, verdict: word('word', verdicts) }, [
  'name',
  'label',
  'verdict',
]);
const casesShape = record({ shown: text(300), all: listOf(caseShape), written: { kind: 'anything' } }, [
  'shown',
  'all',
  'written',
]);

/**
 * A story of a dozen steps takes about 500 characters.
 *
 * @param scenario - A story that has been checked.
 * @throws ScenarioError if it is too large for a link.
 */
export const storyToLink = (scenario: PlainStory): string => caseToLink(scenario, null);

/** As `storyToLink`. @param cases - Null if the story is no case of another. */
export function caseToLink(scenario: PlainStory, cases: LinkedCases | null): string {
  const link = packed({ ...withReleaseAndBugs(asScenario(scenario)), ...(cases && { cases }) });
  if (link.length > PACKED_CHARACTERS_MAX)
    throw new ScenarioError([], {
      id: 'error.linkTooLong',
      params: { characters: link.length, charactersMax: PACKED_CHARACTERS_MAX },
    });
  return link;
}

/** The page does not know the file's name, so the story gets it, if it is a valid name. */
export const namedAfterFile = (scenario: Scenario, name: string): Scenario =>
  scenario.name === undefined && /^[a-z][a-z0-9-]{0,63}$/.test(name) ? { ...scenario, name } : scenario;

/**
 * @param complete - Gets the story before it is resolved, to add what an older link leaves out.
 * @throws ScenarioError if it is not such a link, or if its story has a mistake.
 */
export function storyFromLink(link: string, complete = (story: Scenario): Scenario => story): Scenario {
  const scenario = complete(checkScenario(partsOf(link).story));
  resolveScenario(scenario);
  return scenario;
}

/** @returns Null if the story of the link is no case of another. @throws ScenarioError if it is not such a link. */
export function casesFromLink(link: string): LinkedCases | null {
  const { cases } = partsOf(link);
  if (cases === undefined) return null;
  checkShape(casesShape, cases, ['cases']);
  return cases as LinkedCases;
}

function partsOf(link: string): { readonly story: unknown; readonly cases?: unknown } {
  const value = unpacked(link);
  if (value === undefined) throw new ScenarioError([], { id: 'error.badLink', params: {} });
  checkPlain(value, [], STORY_VALUES_MAX);
  if (typeof value !== 'object' || value === null || !('cases' in value)) return { story: value };
  const { cases, ...story } = value;
  return { story, cases };
}
