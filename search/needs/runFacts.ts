/** What a failing run shows of its cause, where no trial does: a setting or a step that is absent cannot be left out. */
import { neededForQuorum } from '../../model/configuration/quorum.ts';
import { counterOf, weightOf, type ZabObservation } from '../../model/index.ts';
import { plannedOf } from '../../scenarios/run/account/steps.ts';
import { UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import { chronicleOf } from '../../scenarios/run/chronicle.ts';
import { runningAt } from '../../scenarios/run/outages/service.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import { type SavedStates, withSaved } from '../../scenarios/run/savedStates.ts';
import { serverAt } from '../../scenarios/run/serverFacts.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { writeSteps } from '../../scenarios/story/syntax/writeStory.ts';
import { changed } from '../../scenarios/story/parts.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { asWritten } from '../../scenarios/story/origin.ts';

export type RunFact = ReturnType<typeof refusalsIn | typeof quorumAt | typeof expiryIn>[number];

const EVENTS_MAX = 600_000;

export function stepText(plain: AuthoredStep): string {
  const step = asWritten(plain);
  const hasText = 'zooCfg' in step && typeof step.zooCfg === 'string';
  const short = changed(step, { optional: undefined, ...(hasText && { zooCfg: '…' }) });
  return writeSteps({ steps: [short] })
    .join(' ')
    .slice(2);
}

export const playedUntil = (run: RunDescription, untilUs: number) =>
  playStory({ run: { ...run, untilUs } }, { parts: { isUnchecked: true }, eventsMax: EVENTS_MAX }).run;

/** @returns Why servers are down at the end although the story has started them. */
export function refusalsIn(played: ReturnType<typeof playedUntil>) {
  const last = new Map(chronicleOf(played).exits.map(({ server, refusal }) => [server, refusal]));
  const down = [...last.keys()].filter((id) => serverAt(played.world.states(), id) === null);
  return [...new Set(down.flatMap((id) => last.get(id) ?? []))].map(
    (refusal) =>
      ({ kind: 'refusal', servers: down.filter((id) => last.get(id) === refusal), refusal }) as const,
  );
}

/** @returns Who had a vote at this time, and the changes of members until then. */
export function quorumAt(story: Scenario, atUs: number, saved?: SavedStates) {
  const { run, asked } = resolveScenario(story);
  const played = playedUntil(withSaved(run, saved), atUs);
  const servers = played.world.ids.flatMap((id) => serverAt(played.world.states(), id) ?? []);
  const quorum = servers
    .map(({ config }) => config.membership)
    .toSorted((a, b) => b.version - a.version)[0]?.quorum;
  if (quorum === undefined) return [];
  if (quorum.kind !== 'majority') {
    const members = run.ensemble.servers.filter(({ id }) => quorum.voters.includes(id));
    const groups = [...new Set(members.map(({ group }) => group))].map((group) =>
      members
        .flatMap(({ id, group: own }) => (own === group ? `weight.${id}=${weightOf(quorum, id)}` : []))
        .join(' '),
    );
    return [{ kind: 'weights', groups } as const];
  }
  const planned = asked && plannedOf(asked);
  // A refused request has changed nothing.
  const hasChanged = servers.some(({ config }) => counterOf(config.membership.version) > 0);
  const changes = (hasChanged ? story.steps : [])
    .filter(
      (step, index) => 'reconfig' in step && planned?.get(index)?.some((one) => played.timesTaken(one) > 0),
    )
    .map(stepText);
  const { voters } = quorum;
  const down = voters.filter((id) => runningAt(played.world.states(), id) === null);
  const others = servers.map(({ id }) => id).filter((id) => !voters.includes(id));
  return [{ kind: 'quorum', voters, needed: neededForQuorum(quorum), others, down, changes, atUs } as const];
}

/** A session may also be the cause by outliving the story. */
const LATER_US = 300_000_000;

/** @returns The first session that times out, if the story depends on sessions. */
export function expiryIn(story: Scenario) {
  if (!/ephemeral|session|watch/.test(JSON.stringify([story.steps, story.expect]))) return [];
  const own = resolveScenario(story).run;
  const untilUs = own.untilUs + LATER_US;
  const played = playedUntil(own, untilUs);
  const expired = chronicleOf(played).sessions.flatMap(({ state, session }) =>
    state === 'expired' ? [session] : [],
  );
  const run = beginRun({ run: { ...own, untilUs } }, UNWATCHED);
  while (expired.length > 0 && run.step(played.world.nowUs))
    for (const { kind, data, atUs } of run.world.seen) {
      const said =
        kind === 'sessionExpired' ? (data as Extract<ZabObservation, { kind: typeof kind }>) : null;
      if (said !== null && said.isForced !== true && expired.includes(said.session))
        return [{ kind: 'expiry', atUs, timeoutUs: said.timeoutMs * 1_000 } as const];
    }
  return [];
}
