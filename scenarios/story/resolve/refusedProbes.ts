/** The model has no whitelist of four-letter words, so a wait for `ruok` is compared with the files that its servers have by then. */
import { readProperties } from '../../../model/configuration/zooCfg/properties.ts';
import { releaseAsked } from '../../../model/nearestRelease.ts';
import { isWhitelisted, WHITELIST } from '../../../model/server/whitelist.ts';
import { say } from '../../text/message.ts';
import { inEachLanguage } from '../../text/translated.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import type { Scenario } from '../authored/scenario.ts';
import { actionIn } from '../parts.ts';
import type { Objection } from './resolved.ts';
import { afterStart } from './resolveMembership.ts';
import { serversInUse } from './resolveWait.ts';
import type { Cast } from './servers.ts';

export const asksRuok = (step: AuthoredStep): boolean => 'waitFor' in step && step.gate === 'ruok';

/** @returns Whether the file of a server allows `ruok` after these steps; null if the story has not kept the value. */
function allowsRuok(
  server: number,
  above: readonly AuthoredStep[],
  { ensemble }: Scenario,
  cast: Cast,
): boolean | null {
  const starts = above.filter((step) => serversInUse([step], cast).includes(server)).map(actionIn);
  const given = starts.findLast(({ zooCfg }) => zooCfg !== undefined)?.['zooCfg'] ?? server;
  const { zooCfg: first, myid = [] } = ensemble;
  const ofEnsemble =
    typeof first === 'string' ? first : first?.[myid.findIndex((id) => Number(id) === given)];
  const text = typeof given === 'string' ? given : ofEnsemble;
  // A story without a file has the settings that it needs.
  if (text === undefined) return true;
  const whitelist = readProperties(text).list.findLast(
    ({ key }) => key.trim().replace(/^zookeeper\./, '') === WHITELIST,
  )?.value;
  const release = releaseAsked(above.reduce(afterStart, cast).releases?.[server] ?? ensemble.release);
  return isWhitelisted('ruok', release, whitelist) || (whitelist === '' ? null : false);
}

/** @returns Why the first wait for `ruok` that real servers would refuse, or might, keeps the story from passing. */
export function refusedProbes(story: Scenario, cast: Cast): readonly Objection[] {
  for (const [index, step] of story.steps.entries()) {
    if (!('waitFor' in step) || !asksRuok(step)) continue;
    const above = story.steps.slice(0, index);
    const servers = typeof step.waitFor === 'string' ? serversInUse(above, cast) : [step.waitFor].flat();
    for (const server of servers) {
      const allows = allowsRuok(server, above, story, cast);
      if (allows === true) continue;
      const isAddedLater = allowsRuok(server, story.steps, story, cast) === true;
      const params = { server, isKnown: allows === false, isAddedLater };
      const text = inEachLanguage((language) => say({ id: 'site.ruokRefused', params }, language));
      return [{ kind: 'finding', name: 'ruok', outcome: params.isKnown ? 'bad' : 'missed', text }];
    }
  }
  return [];
}
