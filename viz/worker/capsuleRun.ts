/** Runs the failure that a link holds: as it was found, by its meaning where the code has changed since, or with changes. */
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { propertyName, propertySentence } from '../../scenarios/text/property.ts';
import type { Capsule } from '../../search/capsule/capsule.ts';
import { beginReplay, replayCapsule } from '../../search/capsule/replay.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import type { CapsuleFacts, Fidelity, RunSummary } from '../trace/protocol.ts';
import { recordedBreach } from './breach.ts';
import { capsuleInLink, REPLAY_EVENTS_MAX } from './imports.ts';
import { executing } from './execute.ts';
import { type About, type ExecutedRun, type Progress, EVENTS_MAX as RUN_EVENTS_MAX } from './executeWith.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';

const GRACE_US = 1_000_000;
/** Random stories continue for a minute after what they are kept for: then all of that would lie at one end of the scrubber. */
const GRACE_EVENTS = 1_000;
/** A run that was asked to be another may break late or never; but a storm of messages would fill the browser. */
const EVENTS_MAX = 100_000;

/**
 * @param change - What is changed in its story; then what was decided in it counts no more.
 * @throws ScenarioError where this is not such a link, or a change does not fit.
 */
export function* executingCapsule(
  link: string,
  change: (story: Scenario) => Scenario,
  isChanged: boolean,
): Generator<Progress, ExecutedRun> {
  const capsule = capsuleInLink(link);
  const { executed, fidelity } = isChanged
    ? yield* executingChanged(capsule, change)
    : yield* executingReplay(capsule);
  const isOwn = capsule.failure.own === true && fidelity.kind === 'recorded';
  const summary = isOwn ? withViolation(executed, capsule) : executed.summary;
  return { ...executed, kept: capsule.kept, summary: { ...summary, capsule: factsOf(capsule, fidelity) } };
}

/** No property of the run notices the violation of a user's own claim. */
function withViolation({ summary, columns }: ExecutedRun, { failure }: Capsule): RunSummary {
  const breach = recordedBreach(failure, columns);
  const { property: name, atUs: foundAtUs } = failure;
  const own = { name, mood: 'always', held: false, exercised: 1, foundAtUs, rows: [breach.row] } as const;
  return { ...summary, breach, properties: [own, ...summary.properties] };
}

interface Replayed {
  readonly executed: ExecutedRun;
  readonly fidelity: Fidelity;
}

function* executingChanged(
  capsule: Capsule,
  change: (story: Scenario) => Scenario,
): Generator<Progress, Replayed> {
  const scenario = resolveScenario(change(capsule.story));
  const about = { ...aboutStory(scenario, capsule), eventsMax: EVENTS_MAX };
  return { executed: yield* executing(scenario, about), fidelity: { kind: 'changed' } };
}

function* executingReplay(capsule: Capsule): Generator<Progress, Replayed> {
  const scenario = resolveScenario(capsule.story);
  const { isExact, fidelity, failure } = replayCapsule(capsule, limit);
  const own = aboutStory(scenario, capsule);
  if (isExact) return { executed: yield* executingToHarms(scenario, own), fidelity: { kind: 'recorded' } };
  const { atUs } = failure ?? capsule.failure;
  const executed = yield* executing(scenario, {
    ...own,
    begin: () => beginReplay(capsule, limit),
    untilUs: Math.max(own.untilUs, atUs + GRACE_US),
  });
  return {
    executed,
    fidelity: { kind: 'byMeaning', percent: fidelity.recorded === 0 ? null : fidelity.percent },
  };
}

/** A harm can come long after the violation, such as an outage after many failed elections. */
function* executingToHarms(scenario: ResolvedScenario, about: About): Generator<Progress, ExecutedRun> {
  const executed = yield* executing(scenario, about);
  const harms = executed.summary.isCutShort ? harmsOf(scenario, { eventsMax: EVENTS_MAX }) : [];
  const last = Math.max(0, ...harms.map(({ event }) => event));
  if (last <= executed.summary.events) return executed;
  return yield* executing(scenario, { ...about, eventsMax: last + GRACE_EVENTS });
}

const limit = { eventsMax: REPLAY_EVENTS_MAX };

const aboutStory = (scenario: ResolvedScenario, { failure, events }: Capsule): About => ({
  property: failure.property,
  begin: () => beginRun(scenario),
  untilUs: scenario.run.untilUs,
  eventsMax: Math.min(2 * events + GRACE_EVENTS, RUN_EVENTS_MAX),
});

function factsOf({ story, failure, zablab }: Capsule, fidelity: Fidelity): CapsuleFacts {
  const { texts } = resolveScenario(story);
  const { property, atUs, message } = failure;
  return {
    title: texts.title,
    property,
    isOwn: failure.own === true,
    name: propertyName(property),
    sentence: message === null ? propertySentence(property) : { en: message },
    recordedAtUs: atUs,
    zablab,
    fidelity,
  };
}
