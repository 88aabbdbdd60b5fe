/** What a test can make happen while the ensemble serves: one line of text for each request, and one for each answer. */
import { ScenarioError } from '../../scenarios/format/scenarioError.ts';
import { readTimeFrom } from '../../scenarios/format/text/time.ts';
import { count } from '../../scenarios/language/format.ts';
import type { EnsembleServer } from './ensembleServer.ts';

/** What the verbs act on. */
export type Controlled = Pick<
  EnsembleServer,
  'servers' | 'clientCount' | 'modeOf' | 'isUp' | 'intervene' | 'awaitService' | 'tick' | 'expire' | 'reset'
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
  return { ...problem, params: { ...problem.params, known } };
}

/** @returns What has happened: mostly the line itself. */
function done(text: string, server: Controlled): string {
  const [verb = '', ...words] = text.split(/\s+/);
  const expected = (usage: string, example: string): ScenarioError =>
    new ScenarioError([], { id: 'intervention.usage', params: { usage, example } });
  switch (verb) {
    case 'status':
      return statusOf(server);
    case 'reset':
      server.reset();
      return text;
    case 'heal':
      server.intervene(words.length === 0 ? 'heal all' : text);
      return text;
    case 'start': {
      const down = idsOf(words, server).filter((id) => !server.isUp(id));
      if (words[0] !== 'all' && idsOf(words, server).length === 0) server.intervene(text); // Says what is wrong with it.
      for (const id of down) server.intervene(`start ${id}`);
      server.awaitService();
      return text;
    }
    case 'slow': {
      const [id = '', latency = ''] = words;
      if (idsOf([id], server).length !== 1 || latency === '')
        throw expected('slow SERVER TIME', 'slow 1 200ms');
      for (const other of server.servers)
        if (other !== Number(id)) server.intervene(`delay ${id}-${other} ${latency}`);
      return text;
    }
    case 'tick': {
      const us = readTimeFrom(words[0] ?? '', 0);
      if (typeof us !== 'number' || words.length !== 1) throw expected('tick TIME', 'tick 30s');
      server.tick(us);
      return text;
    }
    case 'expire': {
      const [session = ''] = words;
      if (session !== 'all' && !/^0x[0-9a-f]{1,16}$/i.test(session))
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

/** @returns The servers that the words name; unknown ones are left out. */
function idsOf(words: readonly string[], { servers }: Controlled): readonly number[] {
  if (words[0] === 'all') return servers;
  return (words[0] ?? '')
    .split(',')
    .map(Number)
    .filter((id) => servers.includes(id));
}

const isServing = (mode: string): boolean => mode !== 'down' && mode !== 'looking';

const statusOf = (server: Controlled): string =>
  `${server.servers.map((id) => `${id} ${server.modeOf(id)}`).join(', ')}; ${count(server.clientCount, 'client')}`;
