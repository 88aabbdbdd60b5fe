/** What is wrong with a story in which no bug does the harm: its lists of members, its disks, its settings or the order of its steps. */
import { configurationOf } from '../../model/configuration/configuration.ts';
import { asServer } from '../../model/index.ts';
import { claimNamed } from '../../model/properties/all.ts';
import type { Protected } from '../../model/safetySteps.ts';
import { equalValues } from '../../sim/index.ts';
import { conditionsOf } from '../../scenarios/run/account/conditions.ts';
import { staysLeaderless } from '../../scenarios/run/account/leaderless.ts';
import { reconfigsIn } from '../../scenarios/run/account/askedMembers.ts';
import { type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';
import { experiment, failing } from '../../scenarios/run/experiment.ts';
import { propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import { budgetOfBlame } from '../../scenarios/run/knownBug.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { needNotMeet } from '../guided/abstractStates.ts';
import { wordsIn } from './damageView.ts';
import { type NeededSetting, neededSettings, OTHER_SEEDS } from './neededSettings.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { passingRounds } from '../fewest/rounds.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { EVENTS_MAX } from './mistake.ts';
import { wrongStepOf } from './wrongStep.ts';
import { isQuorum } from '../../model/properties/reference/quorums.ts';
import { verdictOf } from '../../scenarios/run/account/account.ts';
import { propertyNames } from '../../scenarios/story/words/propertyNames.ts';
import { failureOf } from '../../scenarios/run/failure.ts';

/** The sentence, and what it blames. `lists`: of voters. `weights`: or groups. */
export interface Procedure extends Required<LocalText> {
  readonly blames: 'steps' | 'lists' | 'weights' | readonly NeededSetting[];
}

const blaming = (blames: Procedure['blames'], text: (language: Language) => string): Procedure => ({
  ...inEachLanguage(text),
  blames,
});

export function wrongStepBehind({ asked }: ResolvedScenario): Procedure | null {
  const step = asked && wrongStepOf(asked.story);
  return step ? blaming('steps', (language) => wordsIn(language).wrongStep(step)) : null;
}

/**
 * @param needs - The settings with whose defaults the failure does not happen.
 * @param step - The false step of a harm to data. Different lists are the cause only of quorums that share no server.
 * @returns Null if none of them is at fault.
 */
export function procedureBehind(
  { run: description, asked }: ResolvedScenario,
  failure: Failure,
  needs: readonly NeededSetting[],
  step: Protected | null = null,
): Procedure | null {
  const { property } = failure;
  const { run } = playStory({ run: description }, { property });
  const leaderless = property === LEADERLESS ? staysLeaderless(description, run) : null;
  const { reconfigEnabled } = configurationOf(description.ensemble);
  if (leaderless?.undone !== undefined)
    return blaming('steps', (language) => wordsIn(language).stopsTooEarly(reconfigEnabled));
  const damaged = [
    ...(leaderless?.exited.map(({ server }) => server) ?? []),
    ...(leaderless?.damaged ?? []),
  ].filter((id) => conditionsOf(run)?.damaged.includes(id));
  const running = run.world.ids.flatMap((id) => asServer(run.world.stateOf(id)) ?? []);
  const sound = running.map(({ id }) => id).filter((id) => !damaged.includes(id));
  // A quorum of sound servers must get by without the damaged ones.
  if (damaged.length > 0 && !running.some(({ config }) => isQuorum(config.quorum, sound)))
    return blaming('steps', (language) => wordsIn(language).damagesFiles(damaged));
  const servers = reconfigsIn(description).length > 0 || (step ?? 'overlap') !== 'overlap' ? [] : running;
  const quorums = servers.map(({ id, config: { quorum } }) => ({ id, quorum, key: quorum.voters.join() }));
  if (quorums.some((one) => quorums.some((other) => needNotMeet(one.quorum, other.quorum)))) {
    const lists = [...new Set(quorums.map(({ key }) => key))].map((key) => ({
      servers: quorums.flatMap((one) => (one.key === key ? [one.id] : [])),
      voters: key.split(',').map(Number),
    }));
    if (lists.length > 1) {
      const listed = lists.flatMap(({ voters }) => voters);
      const advice = asked && adviceOnLists(asked.story, new Set(listed).size === listed.length);
      return blaming(
        'lists',
        (language) => wordsIn(language).differentLists(lists) + (advice?.(language) ?? ''),
      );
    }
    const alike = quorums.map((one) =>
      quorums.filter(({ quorum }) => equalValues(quorum, one.quorum)).map(({ id }) => id),
    );
    const sets = alike.filter(([first], at) => first === quorums[at]?.id);
    const isRollout = asked?.steps.some((step) => 'zooCfg' in step) === true;
    return blaming('weights', (language) => wordsIn(language).differentWeights(sets, isRollout));
  }
  const settings = causesAmong(needs, description, failure);
  return settings.length === 0 ? null : blaming(settings, (language) => wordsIn(language).settings(settings));
}

/** @param areApart - No server is in two of the lists, as after a planned move. @returns Only what makes this very story pass. */
function adviceOnLists(story: Scenario, areApart: boolean): (language: Language) => string {
  const rounds = passingRounds(story);
  const whole = areApart
    ? judgeStory(resolveScenario(story), { eventsMax: EVENTS_MAX, expected: propertyNames })
    : null;
  const breaks =
    whole !== null && verdictOf(whole.account) === 'passed'
      ? propertyNames.filter((name) => failureOf(whole.run, name) !== null)
      : [];
  return (language) =>
    (rounds === null ? '' : wordsIn(language).inRounds(rounds.isLeaderLast)) +
    (breaks.length === 0 ? '' : wordsIn(language).isPlanned(breaks.join(', ')));
}

const FAST = { kind: 'constant', us: 10 } as const;
const withoutDelays = (run: RunDescription): RunDescription => ({
  ...run,
  network: { ...run.network, latency: FAST, links: [] },
  disk: { append: FAST, write: FAST, save: FAST, sync: FAST },
});

/**
 * Most settings only decide whether and when some code runs, so their default hides a mistake in that code without removing it. A cause
 * must give up the promise that the failure breaks: it trusts data that may be lost, or is a timeout too short for the story's delays.
 */
function causesAmong(needs: readonly NeededSetting[], run: RunDescription, failure: Failure) {
  const { property } = failure;
  const budget = budgetOfBlame();
  const isOutage = property === LEADERLESS || property === propertyOfHarm('outage');
  const isOfData = ['lost', 'disagree'].includes(claimNamed(property)?.harm ?? 'lost');
  const givesUp = ({ name, isTiming }: NeededSetting): boolean => {
    if (!isOutage) return isOfData && (name === 'forceSync' || name === 'snapshotTrustEmpty');
    if (!/tickTime|Timeout|TimeToWait/.test(name)) return name === 'dbAutocreate';
    const method = { replay: failing({ property }), budget, seeds: OTHER_SEEDS };
    return isTiming !== true && experiment(run, withoutDelays, method) === 'gone';
  };
  const names = needs.filter(givesUp).map(({ name }) => name);
  if (names.length === 0) return [];
  // A longer timeout may only outlast a wait that is itself wrong. Another property notices that.
  const proven = neededSettings(run, failure, budget, isOutage ? 'whole' : 'delays');
  return proven.filter(({ name }) => names.includes(name));
}
