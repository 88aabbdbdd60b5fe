/** What a test can make happen while the ensemble serves: one line of text for each request, and one for each answer. */
import { ScenarioError } from '../format/scenarioError.ts';
import { suggest } from '../format/words/suggest.ts';
import { readTimeFrom } from '../format/text/time.ts';
import { count } from '../language/format.ts';
import type { Host } from './host.ts';

/** What the verbs act on. */
export type Controlled = Pick<
  Host,
  | 'servers'
  | 'clientCount'
  | 'modeOf'
  | 'isUp'
  | 'isPaused'
  | 'intervene'
  | 'awaitService'
  | 'tick'
  | 'expire'
  | 'reset'
>;

/**
 * @returns The answer to a line, after it has taken effect: `ok kill 3`.
 * @throws ScenarioError where the line is wrong.
 */
export function doVerb(line: string, server: Controlled): string {
  try {
    return `ok ${done(line.trim(), server)}`;
  } catch (error) {
    throw error instanceof ScenarioError ? new ScenarioError([], withOwnVerbs(error.problem)) : error;
  }
}

const ownVerbs = 'kill start pause resume partition heal slow expire tick reset status quit'.split(' ');

/** The verbs of `zablab serve` come first among those that are known. */
function withOwnVerbs(problem: ScenarioError['problem']): ScenarioError['problem'] {
  if (problem.id !== 'intervention.unknownVerb') return problem;
  const known = [...new Set([...ownVerbs, ...problem.params.known])];
  return {
    ...problem,
    params: { ...problem.params, known, suggestion: suggest(problem.params.word, known) },
  };
}

/** @returns What has happened: mostly the line itself. */
function done(text: string, server: Controlled): string {
  const [verb = '', ...words] = text.split(/\s+/);
  const expected = (usage: string, example: string): ScenarioError =>
    new ScenarioError([], { id: 'intervention.usage', params: { usage, example } });
  switch (verb) {
    case '':
      throw expected('VERB', 'kill 3');
    case 'status':
      return statusOf(server);
    case 'reset':
      // With servers it is the verb of stories, which resets their connections.
      if (words.length === 0) server.reset();
      else server.intervene(text);
      return text;
    case 'heal':
      server.intervene(words.length === 0 ? 'heal all' : text);
      return text;
    case 'start': {
      const ids = idsOf(words.join(), server);
      // What is not a list of servers is read as in a story, which also reports what is wrong with it.
      if (ids === null) server.intervene(text);
      for (const id of ids ?? []) if (!server.isUp(id)) server.intervene(`start ${id}`);
      server.awaitService();
      return text;
    }
    case 'slow': {
      const [id = '', latency = ''] = words;
      if (!/^\d+$/.test(id) || words.length !== 2) throw expected('slow SERVER TIME', 'slow 1 200ms');
      for (const other of server.servers)
        if (other !== Number(id)) server.intervene(`delay ${id}-${other} ${latency}`);
      return text;
    }
    case 'tick': {
      const us = tickUs(text);
      if (us === null) throw expected('tick TIME', 'tick 30s');
      server.tick(us);
      return text;
    }
    case 'expire': {
      const [session = ''] = words;
      if (words.length > 1 || (session !== 'all' && !/^0x[0-9a-f]{1,16}$/i.test(session)))
        throw expected('expire SESSION', 'expire all');
      if (!server.servers.some((id) => isServing(server.modeOf(id))))
        throw new ScenarioError([], { id: 'intervention.noLeader', params: {} });
      const count = server.expire(session);
      if (count === 0 && session !== 'all')
        throw new ScenarioError([], { id: 'intervention.noSession', params: { session } });
      return `${count} expired`;
    }
    default:
      server.intervene(text);
      return text;
  }
}

/** @returns How much time a line lets pass; null if it is not a valid `tick`. */
export function tickUs(line: string): number | null {
  const us = readTimeFrom(/^tick\s+(\S+)$/.exec(line.trim())?.[1] ?? '', 0);
  return typeof us === 'number' ? us : null;
}

/** @returns The servers of a list such as `1,2`; null if it has anything else. */
function idsOf(list: string, { servers }: Controlled): readonly number[] | null {
  if (list === 'all') return servers;
  const ids = list.split(/,+/).map((word) => (word === '' ? Number.NaN : Number(word)));
  return ids.every((id) => servers.includes(id)) ? ids : null;
}

const isServing = (mode: string): boolean => mode !== 'down' && mode !== 'looking';

const statusOf = (server: Controlled): string =>
  `${server.servers.map((id) => `${id} ${server.modeOf(id)}${server.isPaused(id) ? ' (paused)' : ''}`).join(', ')}; ${count(server.clientCount, 'client')}`;
