/** Changes of membership in an ensemble that serves: servers that can be added, and the verb `reconfig`. */
import { counterOf, isServing, releaseMeant } from '../../model/index.ts';
import { rulesOf } from '../../model/bugs/ownRules.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { textOf } from '../../model/znodes/wire/utf8.ts';
import { listServers } from '../../scenarios/story/resolve/listServers.ts';
import { SERVER_ID_MAX } from '../../scenarios/story/words/vocabulary.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import type { Host } from '../../clients/host/host.ts';
import { changeByLeader } from './treeVerbs.ts';

/** The simulator needs to know its processes in advance. One that is never started costs nothing. */
const SPARE_COUNT = 6;

/** @returns The story with spare servers, whose ids follow those of its members. */
export function withSpare(story: Scenario): Scenario {
  const { ensemble } = story;
  const ids = listServers(ensemble).map(({ id }) => id);
  const isAlone = ensemble.zooCfg === undefined ? ensemble.standalone === true : ids.length === 1;
  if (ensemble.spare !== undefined || isAlone || !rulesOf(releaseMeant(ensemble.release)).knowsReconfig)
    return story;
  const spare = Array.from({ length: SPARE_COUNT }, (_, index) => Math.max(...ids) + 1 + index);
  return { ...story, ensemble: { ...ensemble, spare: spare.filter((id) => id <= SERVER_ID_MAX) } };
}

/** As an operator would, it gives a spare server the present members and itself at its first start. */
export function withMembersToStart(text: string, { ensemble }: Host): string {
  const id = Number(/^start (\d+)$/.exec(text)?.[1]);
  const membership = ensemble.leader?.config.membership;
  if (membership === undefined || counterOf(membership.version) === 0 || !ensemble.isUnusedSpare(id))
    return text;
  const members = membership.quorum.voters.filter((voter) => ensemble.servers.includes(voter));
  return `${text} members ${[...new Set([...members, id])].join()}`;
}

/** A leader with both quorums commits within this time. */
const COMMIT_US = 5_000_000;

/**
 * The leader makes the change itself, as for `treeVerbs.ts`.
 *
 * @returns The new configuration, once the servers have their new roles.
 * @throws ScenarioError if it is refused or not committed.
 */
export function doReconfig(text: string, host: Host): string {
  const { leader } = host.ensemble;
  if (leader === undefined) throw new ScenarioError([], { id: 'intervention.needsLeader', params: {} });
  if (!leader.release.knowsReconfig) throw refusedWith('UNIMPLEMENTED');
  const { id, role } = leader;
  const body = changeByLeader(text, host, () => host.ensemble.serverAt(id)?.role.kind !== role.kind);
  if (body.type !== 'reconfig') throw refusedWith(body.type === 'error' ? body.error : 'UNIMPLEMENTED');
  const lines = textOf(body.data ?? '').split('\n');
  const version = Number.parseInt(lines.at(-1)?.replace('version=', '') ?? '', 16);
  const hasItsRole = (sid: number): boolean => {
    const server = host.ensemble.serverAt(sid);
    if (server === null || host.isPaused(sid)) return true;
    const hasHandedOver = server.role.kind === 'leading' && server.role.hasHandedOver;
    return server.config.membership.version >= version && isServing(server) && !hasHandedOver;
  };
  host.awaitThat(() => host.servers.every(hasItsRole), COMMIT_US);
  return lines.join(' ');
}

const refusedWith = (error: string): ScenarioError =>
  new ScenarioError([], { id: 'intervention.refused', params: { path: 'reconfig', error } });
