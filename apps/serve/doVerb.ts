/** Verbs for an ensemble that serves: one line of text for each request, and one for each reply. */
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { readTimeFrom } from '../../scenarios/story/syntax/time.ts';
import {
  formsIn,
  namesOf,
  onlyIn,
  requireVerb,
  usagesOf,
} from '../../scenarios/story/intervention/frontEnds.ts';
import { refuseSurplus } from '../../scenarios/story/intervention/zkCli/parse.ts';
import { count } from '../../scenarios/text/format.ts';
import { requireNamedClient, sessionsText, sessionToExpire } from './clientVerbs.ts';
import type { Host } from '../../clients/host/host.ts';
import { doReconfig, withMembersToStart } from './members.ts';
import { doTreeVerb, isTreeVerb } from './treeVerbs.ts';
import { accountSinceReset, verdictLine } from './verdictLine.ts';

/**
 * @returns The reply to a line, after it has taken effect: `ok kill 3`.
 * @throws ScenarioError where the line is wrong.
 */
export const doVerb = (line: string, host: Host): string => `ok ${resultOfVerb(line, host)}`;

/** As `doVerb`. @returns What the verb reports, or else the line. */
export function resultOfVerb(line: string, host: Host): string {
  const text = line.trim();
  const [verb = '', ...words] = text.split(/\s+/);
  try {
    if (verb === '') throw expected('VERB', 'kill 3');
    requireVerb(verb, 'serve');
    return execute(text, verb, words, host) ?? text;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    if (verb !== '' && verb !== 'help') host.judge?.verbs?.addFailed(text);
    const { problem } = error;
    const hasNoClients = problem.id === 'error.noSuchClient' && problem.params.clients === 0;
    throw new ScenarioError([], hasNoClients ? { id: 'intervention.noClients', params: { verb } } : problem);
  }
}

const expected = (usage: string, example: string): ScenarioError =>
  new ScenarioError([], { id: 'intervention.usage', params: { usage, example } });

/** @returns The result of a verb that has one. */
function execute(text: string, verb: string, words: readonly string[], host: Host): string | void {
  const [first, second] = words;
  switch (verb) {
    case 'status':
      refuseSurplus(first, verb);
      return statusOf(host);
    case 'sessions':
      refuseSurplus(first, verb);
      return sessionsText(host);
    case 'triggers':
      refuseSurplus(first, verb);
      return host.ensemble.armedTriggers.join('; ') || 'no triggers';
    case 'verdict':
      refuseSurplus(first, verb);
      return verdictLine(accountSinceReset(host));
    case 'disconnect':
    case 'isolate':
      requireNamedClient(text, host);
      return host.intervene(text);
    case 'help':
      refuseSurplus(second, 'help [command]');
      return (first === undefined ? namesOf(formsIn('serve')) : usagesOf(first, 'serve')).join(', ');
    case 'quit':
      // The commands end before they come here; `zablab/serve` has a method for it.
      refuseSurplus(first, verb);
      throw onlyIn(verb, ['serve', 'shell']);
    case 'reset':
      // With servers it is the verb of stories, which resets their connections.
      return first === undefined ? host.reset() : host.intervene(text);
    case 'tick': {
      const us = tickUs(text.replace(/\s+pinging$/, ''));
      if (us === null) throw expected('tick TIME [pinging]', 'tick 30s');
      return second === undefined ? host.tick(us) : host.tickPinging(us);
    }
    case 'start':
      // `start 1 2` is `start 1,2`.
      host.intervene(
        withMembersToStart(
          /^start[\s\d,]+$/.test(text) ? `start ${[...new Set(text.match(/\d+/g))].join()}` : text,
          host,
        ),
      );
      return host.awaitService();
    case 'reconfig':
      return host.ensemble.hasClients ? host.intervene(text) : doReconfig(text, host);
    case 'expire': {
      const ended = expire(sessionToExpire(text, host), host);
      if (ended === 0) host.judge?.verbs?.addIdle(text);
      return `${ended} expired`;
    }
    default:
      return isTreeVerb(verb, host) ? doTreeVerb(text, host) : host.intervene(text);
  }
}

/** @returns How much time a line lets pass; null if it is not a valid `tick`. */
export function tickUs(line: string): number | null {
  const us = readTimeFrom(/^tick\s+(\S+)$/.exec(line.trim())?.[1] ?? '', 0);
  return typeof us === 'number' ? us : null;
}

/** Unlike the step of a story, it waits until the sessions have ended. @returns How many. */
function expire(session: string, host: Host): number {
  if (!host.servers.some((id) => host.ensemble.isServing(id)))
    throw new ScenarioError([], { id: 'intervention.noLeader', params: {} });
  const ended = host.expire(session);
  if (ended === 0 && session !== 'all')
    throw new ScenarioError([], { id: 'intervention.noSession', params: { session } });
  return ended;
}

const statusOf = (host: Host): string =>
  `${host.servers.map((id) => `${id} ${host.ensemble.serverAt(id)?.service.isReadOnly === true ? 'read-only' : host.modeOf(id)}${host.isPaused(id) ? ' (paused)' : ''}`).join(', ')}; ${count(host.clientCount, 'client')}`;
