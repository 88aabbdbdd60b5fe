import '../scenarios/text/mistakes/errorMessages.ts';
export {
  type Capsule,
  CAPSULE_VERSION,
  decisionsOf,
  type RecordedDecision,
  type RecordedFault,
} from '../search/capsule/capsule.ts';
export { decisionLine } from '../search/capsule/lines.ts';
export { capsuleFromLink, capsuleToLink } from '../search/capsule/link.ts';
export { CAPSULE_BYTES_MAX, capsuleTooLarge, readCapsule } from '../search/capsule/read.ts';
export {
  beginReplay,
  type Fidelity,
  type Replay,
  type ReplayDifference,
  type ReplayOptions,
} from '../search/capsule/replay.ts';
export { writeCapsule } from '../search/capsule/write.ts';
export {
  type Chronicle,
  chronicleOf,
  type ElectionEntry,
  type SyncEntry,
} from '../scenarios/run/chronicle.ts';
export { claimOf, type Claim } from '../scenarios/run/expectations/claim.ts';
export { type Conformity, conformityOf } from '../apps/conform/recordings/conform.ts';
export type { Difference } from '../apps/conform/recordings/difference.ts';
export { readRecording } from '../apps/conform/recordings/readRecording.ts';
export type { Recording } from '../apps/conform/recordings/recording.ts';
export type { RecordedLine } from '../scenarios/story/syntax/json.ts';
export {
  readService,
  type RecordedService,
  type ServiceConformity,
  serviceConformityOf,
} from '../apps/conform/recordings/service/recordedService.ts';
export type { Diagnosis, Remedy } from '../apps/diagnose/remedies/diagnose.ts';
export type { LateServer } from '../scenarios/run/outages/lateServers.ts';
export { findCause, findCauses } from '../apps/diagnose/remedies/findCause.ts';
export { isDiskRepair } from '../sim/faults/fault.ts';
export { wrongAddresses } from '../apps/diagnose/remedies/wrongAddresses.ts';
export { droppedPacketsNote } from '../apps/diagnose/remedies/droppedPackets.ts';
export { remedyText } from '../apps/diagnose/remedies/remedyText.ts';
export { type SafetyRemedy, safetyRemedy } from '../apps/diagnose/remedies/safetyRemedy.ts';
export { type Distribution, distributionOf } from '../apps/diagnose/measure/distribution.ts';
export {
  type MeasuredEnsemble,
  type OutageSample,
  type Sampled,
  sampleOutages,
} from '../apps/diagnose/measure/sampleOutages.ts';
export { type Situation, situations } from '../apps/diagnose/measure/situations.ts';
export { type Bound, BOUND_MAX as EXPLORED_MAX, boundNames } from '../search/explore/bound.ts';
export { Exploration } from '../search/explore/explore.ts';
export type { Found, SavedSearch } from '../search/explore/search.ts';
export { type Explanation, explainFailure } from '../search/explain/explain.ts';
export { firstQuorum, type FirstQuorum } from '../scenarios/run/expectations/firstQuorum.ts';
export type { Convergence } from '../search/fuzz/convergence.ts';
export { describeSwarm } from '../search/fuzz/describeSwarm.ts';
export { drawStory } from '../search/fuzz/drawStory.ts';
export { type FuzzCase, seedOfCase } from '../search/fuzz/fuzzCase.ts';
export { ASSERTION, breachesOf, type Failure, failureOf } from '../scenarios/run/failure.ts';
export { knownBugBehind } from '../scenarios/run/knownBug.ts';
export type { Played, PlayOptions } from '../scenarios/run/play.ts';
export { type ProfileName, profileNames } from '../search/fuzz/swarmSettings.ts';
export { type SearchName, searchNames } from '../search/fuzz/swarmSettings.ts';
export type { FuzzOptions, Swarm } from '../search/fuzz/swarm.ts';
export { checkScenario } from '../scenarios/story/shape/checkScenario.ts';
export { jsonSchema } from '../scenarios/story/shape/jsonSchema.ts';
export type { StoryText } from '../scenarios/story/syntax/readStory.ts';
export { readStory } from '../scenarios/run/written/readStory.ts';
export type { StoryCase } from '../scenarios/run/written/cases.ts';
export {
  type ListedScenario,
  resolveListed,
  type UndecidedScenario,
} from '../scenarios/story/resolve/resolveListed.ts';
export type {
  Expectation,
  ResolvedScenario,
  RunDescription,
  StoryTexts,
} from '../scenarios/story/resolve/resolved.ts';
export type {
  AuthoredEnsemble,
  AuthoredInitialDisk,
  AuthoredServer,
  AuthoredServerList,
  AuthoredZooCfg,
} from '../scenarios/story/authored/authoredEnsemble.ts';
export type {
  AuthoredEpochs,
  AuthoredExpectation,
  AuthoredLog,
  AuthoredMode,
  AuthoredState,
} from '../scenarios/story/authored/authoredExpectation.ts';
export type {
  AuthoredAction,
  AuthoredFault,
  AuthoredRequest,
  AuthoredStep,
  AuthoredTarget,
  AuthoredTargets,
  AuthoredWhen,
  AuthoredWrite,
} from '../scenarios/story/authored/authoredStep.ts';
export type { AuthoredLatency, Scenario, Text, Time } from '../scenarios/story/authored/scenario.ts';
export {
  isAboutOption,
  type Path,
  type Position,
  ScenarioError,
  type ScenarioWarning,
} from '../scenarios/text/mistakes/scenarioError.ts';
export {
  applySettings,
  type Setting,
  type SettingKey,
  settingKeys,
  type SettingValues,
} from '../scenarios/story/settings.ts';
export { notText, STORY_BYTES_MAX, tooLarge } from '../scenarios/story/syntax/storyFile.ts';
export { suggest } from '../scenarios/text/suggest.ts';
export { unknownRelease } from '../scenarios/story/words/wordProblem.ts';
export { readTimeFrom } from '../scenarios/story/syntax/time.ts';
export { writeStory, writeSteps } from '../scenarios/story/syntax/writeStory.ts';
export {
  type Catalogue,
  type MessageOf,
  type ParamsOf,
  sayFrom,
  sayIfHere,
  type Translation,
} from '../scenarios/text/catalogue.ts';
export {
  alternatives,
  count,
  duration,
  grouped,
  latencyText,
  list,
  moment,
  ordinal,
} from '../scenarios/text/format.ts';
export type { HistoryOptions, HistoryReport } from '../clients/history/checkHistory.ts';
export type { Finding, Guarantee, HistoryVerdict, Reason } from '../clients/history/guarantees.ts';
export type { History, Operation as HistoryOperation } from '../clients/history/operation.ts';
export { HistoryRecorder } from '../clients/history/recordHistory.ts';
export { applyChanges } from '../scenarios/story/intervention/applyChanges.ts';
export { behindEvent, positionAfterEvent } from '../scenarios/run/positionAfterEvent.ts';
export { type HoldOfMessage, holdOfMessage } from '../scenarios/story/intervention/holdMessage.ts';
export { eventsOfInstant, momentAt } from '../scenarios/story/intervention/moments.ts';
export {
  type FaultSubject,
  type PossibleFault,
  possibleFaults,
  type ServerFacts,
  type WorldFacts,
} from '../scenarios/story/intervention/possibleFaults.ts';
export { readIntervention } from '../scenarios/story/intervention/readIntervention.ts';
export { targetWords } from '../scenarios/story/intervention/targets.ts';
export {
  type InterventionGroup,
  type InterventionName,
  type InterventionVerb,
  interventionVerbs,
} from '../scenarios/story/intervention/verbs.ts';
export type { InterventionOptions } from '../scenarios/story/intervention/withInterventions.ts';
export { writeIntervention } from '../scenarios/story/intervention/writeIntervention.ts';
export { type Language, languageOf, languages, type LocalText, textIn } from '../scenarios/text/language.ts';
export { loadFirstTelling, loadMistakes, loadTelling } from '../scenarios/text/load.ts';
export { type Message, type MessageId, remarkText, say } from './message.ts';
export type { Mistake, Mistakes } from '../scenarios/text/mistakes/mistakes.ts';
export { propertyName, propertySentence } from '../scenarios/text/property.ts';
export { tellError, tellWarning } from '../scenarios/text/mistakes/tellError.ts';
export { tellErrorFrom, tellWarningFrom } from '../scenarios/text/mistakes/tellErrorFrom.ts';
export type { Telling, TellingMessage } from '../scenarios/text/tellingTypes.ts';
export type { Words } from '../scenarios/text/words.ts';
export { narrateEnding } from '../scenarios/run/narration/ending.ts';
export { storyFromLink, storyToLink } from '../scenarios/story/link/storyLink.ts';
export type { Line, Weight } from '../scenarios/run/narration/line.ts';
export { beginNarration, copyNarration, narrate, narrateAll } from '../scenarios/run/narration/narrate.ts';
export type { Narration } from '../scenarios/run/narration/narrate.ts';
export { tell } from '../scenarios/run/narration/tell.ts';
export {
  type Outage,
  type OutageCause,
  type Outages,
  outagesOf,
  type RivalLeaders,
} from '../scenarios/run/outages/outages.ts';
export { outageText } from '../scenarios/run/outages/outageText.ts';
export {
  type EventKind,
  ownProperty,
  type OwnPropertyDefinition,
  type WatchedEvent,
} from '../scenarios/run/ownProperty.ts';
export { type ResultDocument, resultDocument } from '../scenarios/run/resultDocument.ts';
export { type LossReason, type LostSession, lostSessions } from '../search/explain/lostSessions.ts';
export { isRecorded, readRecorded, type RecordedPart } from '../clients/host/readRecorded.ts';
export { RECORDED_BYTES_MAX } from '../scenarios/story/inputs/liveInput.ts';
export {
  type Account,
  badIn,
  type Entry,
  missedIn,
  type Remark,
  together,
  type Verdict,
  verdictOf,
} from '../scenarios/run/account/account.ts';
export { resultOf, type RunOptions } from '../scenarios/run/run.ts';
export {
  type RunResult,
  type KnownBug,
  type OpenBugs,
  type ServerResult,
} from '../scenarios/run/runResult.ts';
export { type RunParts, type ZabRun } from '../scenarios/run/runWith.ts';
export * from '../scenarios/story/script/expectations.ts';
export * from '../scenarios/story/script/faults.ts';
export * from '../scenarios/story/script/steps.ts';
export { beginRun, casesOf, playStory, resolveScenario, runScenario } from './runs.ts';
export {
  capsuleOf,
  checkHistory,
  diagnose,
  drawSwarm,
  fuzzCase,
  readHistory,
  replayCapsule,
  shrinkStory,
  withInterventions,
} from './library.ts';
export type { PlainStory } from '../scenarios/story/authored/plainStory.ts';
export type { Shrunk, ShrinkOptions } from '../search/shrink/shrink.ts';
export {
  establishedLeader,
  modeOf,
  phaseOf,
  serverAt,
  type ZabStates,
} from '../scenarios/run/serverFacts.ts';
export { type Start, startTimes } from '../scenarios/run/expectations/startTimes.ts';
export { loadStory, storyTitles } from '../scenarios/story/builtIn/load.ts';
export { bugStories, stories, storyNamed } from '../scenarios/story/builtIn/stories.ts';
export type { Story, StoryGroup, StoryTitle } from '../scenarios/story/builtIn/story.ts';
export { VERSION } from '../scenarios/run/version.ts';
export type { ExpectationResult } from '../scenarios/run/expectations/expectationResult.ts';
export { withKnownBugs, withOpenBugs } from '../scenarios/run/openBugs.ts';
export {
  byResult,
  type CountedVerdict,
  type PropertyResult,
  propertyResult,
} from '../scenarios/run/propertyResults.ts';
