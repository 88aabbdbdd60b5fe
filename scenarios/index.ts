import './errorMessages.ts';
export {
  type Capsule,
  CAPSULE_VERSION,
  capsuleOf,
  decisionsOf,
  type RecordedDecision,
  type RecordedFault,
} from './capsule/capsule.ts';
export { decisionLine } from './capsule/lines.ts';
export { capsuleFromLink, capsuleToLink } from './capsule/link.ts';
export { CAPSULE_BYTES_MAX, capsuleTooLarge, readCapsule } from './capsule/read.ts';
export {
  beginReplay,
  type Fidelity,
  type Replay,
  replayCapsule,
  type ReplayDifference,
  type ReplayOptions,
} from './capsule/replay.ts';
export { writeCapsule } from './capsule/write.ts';
export { type Chronicle, chronicleOf, type ElectionEntry, type SyncEntry } from './chronicle.ts';
export { claimOf, type Claim } from './claim.ts';
export { type Conformity, conformityOf } from './conformity/conform.ts';
export type { Difference } from './conformity/difference.ts';
export { readRecording } from './conformity/readRecording.ts';
export type { Recording } from './conformity/recording.ts';
export type { RecordedLine } from './conformity/shapes.ts';
export {
  readService,
  type RecordedService,
  type ServiceConformity,
  serviceConformityOf,
} from './conformity/service/recordedService.ts';
export { diagnose, type Diagnosis, type Remedy } from './diagnose/diagnose.ts';
export type { LateServer } from './diagnose/serviceRecord.ts';
export { findCause, findCauses } from './diagnose/findCause.ts';
export { isDiskRepair } from './narration/line.ts';
export { wrongAddresses } from './diagnose/wrongAddresses.ts';
export { remedyText } from './diagnose/remedyText.ts';
export { type SafetyRemedy, safetyRemedy } from './diagnose/safetyRemedy.ts';
export { type Distribution, distributionOf } from './measure/distribution.ts';
export {
  type MeasuredEnsemble,
  type OutageSample,
  type Sampled,
  sampleOutages,
} from './measure/sampleOutages.ts';
export { type Situation, situations } from './measure/situations.ts';
export { type Bound, BOUND_MAX as EXPLORED_MAX, boundNames } from './explore/bound.ts';
export { Exploration } from './explore/explore.ts';
export type { Found, SavedSearch } from './explore/search.ts';
export { type Explanation, explainFailure } from './explain/explain.ts';
export { firstQuorum, type FirstQuorum } from './firstQuorum.ts';
export type { Convergence } from './fuzz/convergence.ts';
export { describeSwarm } from './fuzz/describeSwarm.ts';
export { drawStory } from './fuzz/drawStory.ts';
export { type FuzzCase, fuzzCase, seedOfCase } from './fuzz/fuzzCase.ts';
export { ASSERTION, type Failure, failureOf } from './fuzz/failure.ts';
export { type KnownBug, knownBugBehind } from './fuzz/knownBug.ts';
export { type Played, type PlayOptions, playStory } from './fuzz/play.ts';
export { type ProfileName, profileNames } from './fuzz/profile.ts';
export { type SearchName, searchNames } from './fuzz/searchName.ts';
export { drawSwarm, type FuzzOptions, type Swarm } from './fuzz/swarm.ts';
export { checkScenario } from './format/shape/checkScenario.ts';
export { jsonSchema } from './format/shape/jsonSchema.ts';
export { readStory, type StoryText } from './format/text/readStory.ts';
export { resolveScenario } from './format/resolve/resolve.ts';
export {
  type ListedScenario,
  resolveListed,
  type UndecidedScenario,
} from './format/resolve/resolveListed.ts';
export type { Expectation, ResolvedScenario, RunDescription, StoryTexts } from './format/resolve/resolved.ts';
export type {
  AuthoredEnsemble,
  AuthoredInitialDisk,
  AuthoredServer,
  AuthoredServerList,
  AuthoredZooCfg,
} from './format/authored/authoredEnsemble.ts';
export type {
  AuthoredEpochs,
  AuthoredExpectation,
  AuthoredLog,
  AuthoredMode,
  AuthoredState,
} from './format/authored/authoredExpectation.ts';
export type {
  AuthoredAction,
  AuthoredFault,
  AuthoredRequest,
  AuthoredStep,
  AuthoredTarget,
  AuthoredTargets,
  AuthoredWhen,
  AuthoredWrite,
} from './format/authored/authoredStep.ts';
export type { AuthoredLatency, Scenario, Text, Time } from './format/authored/scenario.ts';
export {
  isAboutOption,
  type Path,
  type Position,
  ScenarioError,
  type ScenarioWarning,
} from './format/scenarioError.ts';
export { applySettings, type Setting, type SettingKey, settingKeys } from './format/settings.ts';
export { notText, STORY_BYTES_MAX, tooLarge } from './format/text/storyFile.ts';
export { suggest } from './format/words/suggest.ts';
export { unknownRelease } from './format/words/wordProblem.ts';
export { readTimeFrom } from './format/text/time.ts';
export { writeStory, writeSteps } from './format/text/writeStory.ts';
export {
  type Catalogue,
  type MessageOf,
  type ParamsOf,
  sayFrom,
  sayIfHere,
  type Translation,
} from './language/catalogue.ts';
export {
  alternatives,
  count,
  duration,
  grouped,
  latencyText,
  list,
  moment,
  ordinal,
} from './language/format.ts';
export { checkHistory, type HistoryOptions, type HistoryReport } from './history/checkHistory.ts';
export type { Finding, Guarantee, HistoryVerdict, Reason } from './history/guarantees.ts';
export type { History, Operation as HistoryOperation } from './history/operation.ts';
export { readHistory } from './history/readHistory.ts';
export { HistoryRecorder } from './history/recordHistory.ts';
export { applyChanges } from './intervention/applyChanges.ts';
export { behindEvent, positionAfterEvent } from './intervention/positionAfterEvent.ts';
export { type HoldOfMessage, holdOfMessage } from './intervention/holdMessage.ts';
export { eventsOfInstant, momentAt } from './intervention/moments.ts';
export {
  type FaultSubject,
  type PossibleFault,
  possibleFaults,
  type ServerFacts,
  type WorldFacts,
} from './intervention/possibleFaults.ts';
export { readIntervention } from './intervention/readIntervention.ts';
export { targetWords } from './intervention/targets.ts';
export {
  type InterventionGroup,
  type InterventionName,
  type InterventionVerb,
  interventionVerbs,
} from './intervention/verbs.ts';
export { type InterventionOptions, withInterventions } from './intervention/withInterventions.ts';
export { writeIntervention } from './intervention/writeIntervention.ts';
export { type Language, languageOf, languages, type LocalText, textIn } from './language/language.ts';
export { loadFirstTelling, loadMistakes, loadTelling } from './language/load.ts';
export { type Message, type MessageId, say } from './language/message.ts';
export type { Mistake, Mistakes } from './language/mistakes/mistakes.ts';
export { propertyName, propertySentence } from './language/property.ts';
export { tellError, tellWarning } from './language/mistakes/tellError.ts';
export { tellErrorFrom, tellWarningFrom } from './language/mistakes/tellErrorFrom.ts';
export type { Telling, TellingMessage } from './language/tellingTypes.ts';
export type { Words } from './language/words.ts';
export { narrateEnding } from './narration/ending.ts';
export { storyFromLink, storyToLink } from './link/storyLink.ts';
export type { Line, Weight } from './narration/line.ts';
export { beginNarration, copyNarration, narrate, narrateAll } from './narration/narrate.ts';
export type { Narration } from './narration/narration.ts';
export { tell } from './narration/tell.ts';
export {
  type Outage,
  type OutageCause,
  type Outages,
  outagesOf,
  type RivalLeaders,
} from './outages/outages.ts';
export { outageText } from './outages/outageText.ts';
export {
  type EventKind,
  ownProperty,
  type OwnPropertyDefinition,
  type WatchedEvent,
} from './ownProperty.ts';
export { type ResultDocument, resultDocument } from './resultDocument.ts';
export { type LossReason, type LostSession, lostSessions } from './recorded/lostSessions.ts';
export { isRecorded, readRecorded, type RecordedPart } from './recorded/readRecorded.ts';
export { RECORDED_BYTES_MAX } from './recorded/version.ts';
export { beginRun, type RunOptions, runScenario } from './run.ts';
export { breachesOf, type RunResult, resultOf, type OpenBugs, type ServerResult } from './runResult.ts';
export { type RunParts, type ZabRun } from './runWith.ts';
export {
  after,
  answeredAre,
  at,
  breaksAre,
  bridge,
  close,
  cut,
  cutOneWay,
  delay,
  epochIs,
  establishedIs,
  every,
  expectation,
  failDisk,
  fillDisk,
  flap,
  flipByte,
  followersAre,
  freeDisk,
  heal,
  healAll,
  hold,
  holdsAre,
  kill,
  lasting,
  leaderIs,
  letGo,
  logIs,
  loseDisk,
  majoritiesRing,
  modeIs,
  once,
  open,
  outageIs,
  partition,
  pause,
  powerOff,
  reachedAre,
  read,
  repairDisk,
  reset,
  forget,
  dropPackets,
  newAddress,
  restart,
  resume,
  ring,
  setClock,
  settle,
  slowDisk,
  start,
  stateIs,
  sync,
  syncIs,
  thenAfter,
  unansweredAre,
  valueIs,
  write,
  zxidIs,
} from './script.ts';
export { type Shrunk, type ShrinkOptions, shrinkStory } from './shrink/shrink.ts';
export { establishedLeader, modeOf, phaseOf, serverAt, type ZabStates } from './serverFacts.ts';
export { type Start, startTimes } from './startTimes.ts';
export { loadStory, storyTitles } from './stories/load.ts';
export { stories, storyNamed } from './stories/stories.ts';
export type { Story, StoryGroup, StoryTitle } from './stories/story.ts';
export { VERSION } from './version.ts';
export type { ExpectationResult } from './expectationResult.ts';
export { withOpenBugs } from './openBugs.ts';
