/** What is wrong with a story in which no bug does the harm: its lists of members, its disks, its settings or the order of its steps. */
import { configurationOf } from '../../model/configuration/configuration.ts';
import { asServer } from '../../model/index.ts';
import { equalValues } from '../../sim/index.ts';
import { conditionsOf } from '../../scenarios/run/account/conditions.ts';
import { staysLeaderless } from '../../scenarios/run/account/leaderless.ts';
import { reconfigsIn } from '../../scenarios/run/account/askedMembers.ts';
import { type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { needNotMeet } from '../guided/abstractStates.ts';
import { wordsIn } from './damageView.ts';
import type { NeededSetting } from './neededSettings.ts';

/** @param needs - The settings with whose defaults the failure does not happen. @returns Null if none of them is at fault. */
export function procedureBehind(
  description: RunDescription,
  { property }: Failure,
  needs: readonly NeededSetting[],
): Required<LocalText> | null {
  const { run } = playStory({ run: description }, { property });
  const leaderless = property === LEADERLESS ? staysLeaderless(description, run) : null;
  const { reconfigEnabled } = configurationOf(description.ensemble);
  if (leaderless?.undone !== undefined)
    return inEachLanguage((language) => wordsIn(language).stopsTooEarly(reconfigEnabled));
  const damaged = [
    ...(leaderless?.exited.map(({ server }) => server) ?? []),
    ...(leaderless?.damaged ?? []),
  ].filter((id) => conditionsOf(run)?.damaged.includes(id));
  if (damaged.length > 0) return inEachLanguage((language) => wordsIn(language).damagesFiles(damaged));
  const servers =
    reconfigsIn(description).length > 0
      ? []
      : run.world.ids.flatMap((id) => asServer(run.world.stateOf(id)) ?? []);
  const quorums = servers.map(({ id, config: { quorum } }) => ({ id, quorum, key: quorum.voters.join() }));
  if (quorums.some((one) => quorums.some((other) => needNotMeet(one.quorum, other.quorum)))) {
    const lists = [...new Set(quorums.map(({ key }) => key))].map((key) => ({
      servers: quorums.flatMap((one) => (one.key === key ? [one.id] : [])),
      voters: key.split(',').map(Number),
    }));
    if (lists.length > 1) return inEachLanguage((language) => wordsIn(language).differentLists(lists));
    const alike = quorums.map((one) =>
      quorums.filter(({ quorum }) => equalValues(quorum, one.quorum)).map(({ id }) => id),
    );
    const sets = alike.filter(([first], at) => first === quorums[at]?.id);
    return inEachLanguage((language) => wordsIn(language).differentWeights(sets));
  }
  const settings = needs.filter(({ isTiming }) => isTiming !== true);
  return settings.length === 0 ? null : inEachLanguage((language) => wordsIn(language).settings(settings));
}
