/** A capsule as text for a link: deflated, in base64url, without what the story's own run gives back. */
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { packed, unpacked } from '../../scenarios/story/link/packed.ts';
import { type Capsule, CAPSULE_VERSION, capsuleOf, capsuleOfOwn } from './capsule.ts';
import { checkCapsule, derived } from './check.ts';
import { documentOf } from './write.ts';

/**
 * Leaves out what a run of the story can compute again: the resolved story, the hash tree and, if that run
 * ends with the digest of the capsule, decisions and faults. A story of a dozen steps takes less than 2,000
 * characters.
 */
export function capsuleToLink(capsule: Capsule): string {
  const again = repeated(capsule);
  const isOwn = again?.digest === capsule.digest;
  const left = isOwn ? derived : ['seed', 'run', 'leaves'];
  const document = Object.entries(documentOf(capsule)).filter(([key]) => !left.includes(key));
  return packed(Object.fromEntries(document));
}

/** @returns The run of the story again. After the event of the failure it would be another run. */
function repeated(
  { story, failure, events }: Pick<Capsule, 'story' | 'failure' | 'events'>,
  eventsMax: number = Number.POSITIVE_INFINITY,
): Capsule | null {
  if (failure.own === true) return capsuleOfOwn(story, failure, Math.min(events, eventsMax));
  return capsuleOf(story, failure, { eventsMax: Math.min(events + 1, eventsMax) });
}

/**
 * Computes what was left out. If the story now gives another run, the decisions and faults that were left out
 * are lost, and the capsule has none.
 *
 * @param eventsMax - A run with more events is given up, to limit the work for links from unknown sources.
 * @throws ScenarioError if it is not such a link.
 */
export function capsuleFromLink(link: string, eventsMax: number = Number.POSITIVE_INFINITY): Capsule {
  const document = unpacked(link);
  if (document === undefined) throw new ScenarioError([], { id: 'capsule.badLink', params: {} });
  const { resolved, ...checked } = checkCapsule(document, derived);
  const again = checked.decisions === undefined ? repeated(checked, eventsMax) : null;
  const own = again?.digest === checked.digest ? again : null;
  return {
    capsule: CAPSULE_VERSION,
    zablab: checked.zablab,
    ...(checked.build !== undefined && { build: checked.build }),
    failure: checked.failure,
    digest: checked.digest,
    events: checked.events,
    seed: checked.seed ?? resolved.seed,
    story: checked.story,
    ...(checked.kept !== undefined && { kept: checked.kept }),
    run: checked.run ?? resolved,
    leaves: checked.leaves ?? own?.leaves ?? [],
    faults: checked.faults ?? own?.faults ?? [],
    decisions: checked.decisions ?? own?.decisions ?? [],
  };
}
