import './text/mistakes/errorMessages.ts';
export {
  type Capsule,
  CAPSULE_VERSION,
  decisionsOf,
  type RecordedDecision,
  type RecordedFault,
} from './search/capsule/capsule.ts';
export { decisionLine } from './search/capsule/lines.ts';
export { capsuleFromLink, capsuleToLink } from './search/capsule/link.ts';
export { CAPSULE_BYTES_MAX, capsuleTooLarge, readCapsule } from './search/capsule/read.ts';
export {
  beginReplay,
  type Fidelity,
  type Replay,
  type ReplayDifference,
  type ReplayOptions,
} from './search/capsule/replay.ts';
export { writeCapsule } from './search/capsule/write.ts';
export { type Chronicle, chronicleOf, type ElectionEntry, type SyncEntry } from './run/chronicle.ts';
export { claimOf, type Claim } from './run/expectations/claim.ts';
export { type Conformity, conformityOf } from './analysis/conformity/conform.ts';
export type { Difference } from './analysis/conformity/difference.ts';
export { readRecording } from './analysis/conformity/readRecording.ts';
export type { Recording } from './analysis/conformity/recording.ts';
export type { RecordedLine } from './story/syntax/json.ts';
export {
  readService,
  type RecordedService,
  type ServiceConformity,
  serviceConformityOf,
} from './analysis/conformity/service/recordedService.ts';
export type { Diagnosis, Remedy } from './analysis/diagnose/diagnose.ts';
export type { LateServer } from './analysis/diagnose/serviceRecord.ts';
export { findCause, findCauses } from './analysis/diagnose/findCause.ts';
export { isDiskRepair } from '../sim/faults/fault.ts';
export { wrongAddresses } from './analysis/diagnose/wrongAddresses.ts';
export { droppedPacketsNote } from './analysis/diagnose/droppedPackets.ts';
export { remedyText } from './analysis/diagnose/remedyText.ts';
export { type SafetyRemedy, safetyRemedy } from './analysis/diagnose/safetyRemedy.ts';
export { type Distribution, distributionOf } from './analysis/measure/distribution.ts';
export {
  type MeasuredEnsemble,
  type OutageSample,
  type Sampled,
  sampleOutages,
} from './analysis/measure/sampleOutages.ts';
export { type Situation, situations } from './analysis/measure/situations.ts';
export { type Bound, BOUND_MAX as EXPLORED_MAX, boundNames } from './search/explore/bound.ts';
export { Exploration } from './search/explore/explore.ts';
export type { Found, SavedSearch } from './search/explore/search.ts';
export { type Explanation, explainFailure } from './analysis/explain/explain.ts';
export { firstQuorum, type FirstQuorum } from './run/expectations/firstQuorum.ts';
export type { Convergence } from './search/fuzz/convergence.ts';
export { describeSwarm } from './search/fuzz/describeSwarm.ts';
export { drawStory } from './search/fuzz/drawStory.ts';
export { type FuzzCase, seedOfCase } from './search/fuzz/fuzzCase.ts';
export { ASSERTION, breachesOf, type Failure, failureOf } from './run/failure.ts';
export { knownBugBehind } from './run/knownBug.ts';
export type { Played, PlayOptions } from './run/play.ts';
export { type ProfileName, profileNames } from './search/fuzz/swarmSettings.ts';
export { type SearchName, searchNames } from './search/fuzz/swarmSettings.ts';
export type { FuzzOptions, Swarm } from './search/fuzz/swarm.ts';
export { checkScenario } from './story/shape/checkScenario.ts';
export { jsonSchema } from './story/shape/jsonSchema.ts';
export { readStory, type StoryText } from './story/syntax/readStory.ts';
export { resolveScenario } from './story/resolve/resolve.ts';
export {
  type ListedScenario,
  resolveListed,
  type UndecidedScenario,
} from './story/resolve/resolveListed.ts';
export type { Expectation, ResolvedScenario, RunDescription, StoryTexts } from './story/resolve/resolved.ts';
export type {
  AuthoredEnsemble,
  AuthoredInitialDisk,
  AuthoredServer,
  AuthoredServerList,
  AuthoredZooCfg,
} from './story/authored/authoredEnsemble.ts';
export type {
  AuthoredEpochs,
  AuthoredExpectation,
  AuthoredLog,
  AuthoredMode,
  AuthoredState,
} from './story/authored/authoredExpectation.ts';
export type {
  AuthoredAction,
  AuthoredFault,
  AuthoredRequest,
  AuthoredStep,
  AuthoredTarget,
  AuthoredTargets,
  AuthoredWhen,
  AuthoredWrite,
} from './story/authored/authoredStep.ts';
export type { AuthoredLatency, Scenario, Text, Time } from './story/authored/scenario.ts';
export {
  isAboutOption,
  type Path,
  type Position,
  ScenarioError,
  type ScenarioWarning,
} from './text/mistakes/scenarioError.ts';
export {
  applySettings,
  type Setting,
  type SettingKey,
  settingKeys,
  type SettingValues,
} from './story/settings.ts';
export { notText, STORY_BYTES_MAX, tooLarge } from './story/syntax/storyFile.ts';
export { suggest } from './text/suggest.ts';
export { unknownRelease } from './story/words/wordProblem.ts';
export { readTimeFrom } from './story/syntax/time.ts';
export { writeStory, writeSteps } from './story/syntax/writeStory.ts';
export {
  type Catalogue,
  type MessageOf,
  type ParamsOf,
  sayFrom,
  sayIfHere,
  type Translation,
} from './text/catalogue.ts';
export {
  alternatives,
  count,
  duration,
  grouped,
  latencyText,
  list,
  moment,
  ordinal,
} from './text/format.ts';
export type { HistoryOptions, HistoryReport } from './analysis/history/checkHistory.ts';
export type { Finding, Guarantee, HistoryVerdict, Reason } from './analysis/history/guarantees.ts';
export type { History, Operation as HistoryOperation } from './analysis/history/operation.ts';
export { HistoryRecorder } from './analysis/history/recordHistory.ts';
export { applyChanges } from './story/intervention/applyChanges.ts';
export { behindEvent, positionAfterEvent } from './run/positionAfterEvent.ts';
export { type HoldOfMessage, holdOfMessage } from './story/intervention/holdMessage.ts';
export { eventsOfInstant, momentAt } from './story/intervention/moments.ts';
export {
  type FaultSubject,
  type PossibleFault,
  possibleFaults,
  type ServerFacts,
  type WorldFacts,
} from './story/intervention/possibleFaults.ts';
export { readIntervention } from './story/intervention/readIntervention.ts';
export { targetWords } from './story/intervention/targets.ts';
export {
  type InterventionGroup,
  type InterventionName,
  type InterventionVerb,
  interventionVerbs,
} from './story/intervention/verbs.ts';
export type { InterventionOptions } from './story/intervention/withInterventions.ts';
export { writeIntervention } from './story/intervention/writeIntervention.ts';
export { type Language, languageOf, languages, type LocalText, textIn } from './text/language.ts';
export { loadFirstTelling, loadMistakes, loadTelling } from './text/load.ts';
export { type Message, type MessageId, say } from './text/message.ts';
export type { Mistake, Mistakes } from './text/mistakes/mistakes.ts';
export { propertyName, propertySentence } from './text/property.ts';
export { tellError, tellWarning } from './text/mistakes/tellError.ts';
export { tellErrorFrom, tellWarningFrom } from './text/mistakes/tellErrorFrom.ts';
export type { Telling, TellingMessage } from './text/tellingTypes.ts';
export type { Words } from './text/words.ts';
export { narrateEnding } from './run/narration/ending.ts';
export { storyFromLink, storyToLink } from './story/link/storyLink.ts';
export type { Line, Weight } from './run/narration/line.ts';
export { beginNarration, copyNarration, narrate, narrateAll } from './run/narration/narrate.ts';
export type { Narration } from './run/narration/narration.ts';
export { tell } from './run/narration/tell.ts';
export {
  type Outage,
  type OutageCause,
  type Outages,
  outagesOf,
  type RivalLeaders,
} from './run/outages/outages.ts';
export { outageText } from './run/outages/outageText.ts';
export {
  type EventKind,
  ownProperty,
  type OwnPropertyDefinition,
  type WatchedEvent,
} from './run/ownProperty.ts';
export { type ResultDocument, resultDocument } from './run/resultDocument.ts';
export { type LossReason, type LostSession, lostSessions } from './analysis/explain/lostSessions.ts';
export { isRecorded, readRecorded, type RecordedPart } from './live/readRecorded.ts';
export { RECORDED_BYTES_MAX } from './story/inputs/liveInput.ts';
export {
  type Account,
  badIn,
  type Entry,
  missedIn,
  type Remark,
  together,
  type Verdict,
  verdictOf,
} from './run/account/account.ts';
export { remarkText } from './run/account/remarkText.ts';
export { resultOf, type RunOptions } from './run/run.ts';
export {
  type RunResult,
  type KnownBug,
  type OpenBugs,
  type ServerResult,
} from './run/runResult.ts';
export { type RunParts, type ZabRun } from './run/runWith.ts';
export * from './story/script/expectations.ts';
export * from './story/script/faults.ts';
export * from './story/script/steps.ts';
export { beginRun, playStory, runScenario } from './run/library.ts';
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
} from './search/library.ts';
export type { PlainStory } from './story/authored/plainStory.ts';
export type { Shrunk, ShrinkOptions } from './search/shrink/shrink.ts';
export { establishedLeader, modeOf, phaseOf, serverAt, type ZabStates } from './run/serverFacts.ts';
export { type Start, startTimes } from './run/expectations/startTimes.ts';
export { loadStory, storyTitles } from './story/builtIn/load.ts';
export { bugStories, stories, storyNamed } from './story/builtIn/stories.ts';
export type { Story, StoryGroup, StoryTitle } from './story/builtIn/story.ts';
export { VERSION } from './run/version.ts';
export type { ExpectationResult } from './run/expectations/expectationResult.ts';
export { withKnownBugs, withOpenBugs } from './run/openBugs.ts';
export { byResult, type CountedVerdict, type PropertyResult, propertyResult } from './run/propertyResults.ts';
