/** Reads a story, capsule, recording, trace or link that the user opens, with the checks of the command line. */
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { STORY_BYTES_MAX } from '../../scenarios/story/syntax/storyFile.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { capsuleToLink } from '../../search/capsule/link.ts';
import { CAPSULE_BYTES_MAX, readCapsule } from '../../search/capsule/read.ts';
import { readRecorded } from '../../clients/host/readRecorded.ts';
import { commandFor, type FileKind, PAGE_KINDS } from '../../scenarios/story/syntax/fileKinds.ts';
import { withSteadyEnd } from '../../scenarios/run/steadyEnd.ts';
import { readTraceStory, TRACE_LINE_BYTES_MAX } from '../../scenarios/run/readTraceStory.ts';
import type { Opened } from '../trace/protocol.ts';
import { LINK_CHARACTERS_MAX } from '../trace/memoryLink.ts';
import { beginningOf } from './fileStream.ts';
import { casesInLink, rememberCapsule, rememberStory, storyInLink } from './imports.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import { caseToLink, type LinkedCases, namedAfterFile } from '../../scenarios/story/link/storyLink.ts';
import { readStoryWith } from '../../scenarios/story/syntax/readStory.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { isWritten } from '../../scenarios/story/shape/checkScenario.ts';
import { asText } from '../../scenarios/story/syntax/decode.ts';
import { migrated } from '../../scenarios/run/migration/migrate.ts';

/** A larger recording has more events than the page can hold. */
const RECORDING_BYTES_MAX = 32_000_000;

/** @throws ScenarioError with its position at the first mistake; for another kind it names the command that takes it. */
export async function openFile(file: File, kind: FileKind): Promise<Opened> {
  const { name } = file;
  switch (kind) {
    case 'story':
      return openStory(name, asText(await whole(file, STORY_BYTES_MAX, 'error.fileTooLarge')));
    case 'capsule':
      return openCapsule(await whole(file, CAPSULE_BYTES_MAX, 'capsule.tooLarge'));
    case 'recording':
      return opened(
        name,
        readRecorded(asText(await whole(file, RECORDING_BYTES_MAX, 'recorded.tooLarge'))).story,
      );
    case 'trace': {
      const { story, warnings } = readTraceStory(asText(await beginningOf(file, TRACE_LINE_BYTES_MAX)));
      return { ...opened(name, story), ...(warnings.length > 0 && { isOtherRun: true }) };
    }
    case 'link': {
      const link = asText(await whole(file, STORY_BYTES_MAX, 'error.fileTooLarge')).trim();
      return { address: link.slice(link.indexOf('#')) };
    }
    default: {
      const params = { kind, takes: PAGE_KINDS, command: commandFor(kind, name) };
      throw new ScenarioError([], { id: 'file.otherKind', params });
    }
  }
}

/** The code for `roll`, `sites` and `forEach` is loaded only for a story that has them. */
async function openStory(name: string, text: string): Promise<Opened> {
  const { story } = readStoryWith(text, (value) => {
    if (!isWritten(value)) resolveScenario(value as Scenario);
    return { story: value as Scenario };
  });
  if (!isWritten(story)) return opened(name, withSteadyEnd(migrated(story)));
  const { story: plain, cases } = (await import('./writtenStory.ts')).caseToShow(text);
  return opened(name, withSteadyEnd(plain), cases);
}

/** @param link - Of one case of a story. @throws ScenarioError if that story has no case of this name. */
export async function openCase(link: string, name: string): Promise<Opened> {
  const cases = casesInLink(link);
  const found = cases && (await import('./writtenStory.ts')).otherCase(cases, name);
  if (found === null) throw new ScenarioError([], { id: 'error.badLink', params: {} });
  const { name: ofStory = '' } = storyInLink(link, { seed: null, settings: {}, interventions: [] }, {});
  return opened(ofStory, withSteadyEnd(found.story), found.cases);
}

async function whole(
  file: File,
  bytesMax: number,
  id: 'error.fileTooLarge' | 'capsule.tooLarge' | 'recorded.tooLarge',
): Promise<Uint8Array> {
  const bytes = await beginningOf(file, bytesMax + 1);
  if (bytes.length <= bytesMax) return bytes;
  throw new ScenarioError([], { id, params: { bytes: Math.max(bytes.length, file.size), bytesMax } });
}

function opened(name: string, scenario: Scenario, cases: LinkedCases | null = null): Opened {
  // A page sees no path.
  const story = namedAfterFile(scenario, name.replace(/\.[^.]*$/, ''));
  const link = linkOr(() => caseToLink(story, cases));
  return {
    source: { kind: 'file', link: rememberStory(story, link, cases) },
    isLinkable: link !== null,
  };
}

function openCapsule(bytes: Uint8Array): Opened {
  const capsule = readCapsule(bytes);
  const link = linkOr(() => capsuleToLink(capsule));
  return {
    source: { kind: 'capsule', link: link ?? rememberCapsule(capsule) },
    isLinkable: link !== null,
  };
}

/** @returns Null where the link would be too long for an address. */
function linkOr(make: () => string): string | null {
  const link = unlessThrown(ScenarioError, make);
  return link !== null && link.length <= LINK_CHARACTERS_MAX ? link : null;
}
