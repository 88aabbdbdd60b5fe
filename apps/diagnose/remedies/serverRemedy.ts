/** Half of the servers cannot be a quorum, and one server has no substitute: finds out whether more servers keep the ensemble available. */
import type {
  AuthoredEnsemble,
  AuthoredServerList,
  AuthoredZooCfg,
} from '../../../scenarios/story/authored/authoredEnsemble.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import type { Change, Tried, Trials } from './trials.ts';
import { isOfRoll } from '../../../scenarios/story/origin.ts';

interface ServerChange extends Change {
  readonly kind: 'server';
  /** The last new server. */
  readonly server: number;
  /** Its own group, if the ensemble has groups. */
  readonly group: number | null;
  /** Whether there was only one: then two are added. */
  readonly wasAlone: boolean;
}

export type ServerRemedy = Tried<ServerChange>;

export function serverRemedy(trials: Trials): ServerRemedy | null {
  const { story, before } = trials;
  // The plain steps of a roll would leave the new server out, and with it the restart of a leader.
  if (story.steps.some(isOfRoll)) return null;
  const { servers } = resolveScenario(story).run.ensemble;
  const last = Math.max(...servers.map(({ id }) => id));
  const wasAlone = servers.length === 1;
  const added = wasAlone ? [last + 1, last + 2] : [last + 1];
  const groups = servers.flatMap(({ group }) => (group === undefined ? [] : [group]));
  const group = groups.length === 0 ? null : Math.max(...groups) + 1;
  const ensemble = added.reduce(
    (grown, id) => withServer(grown, id, group),
    wasAlone ? asMember(story.ensemble, last) : story.ensemble,
  );
  const steps = startedToo(
    story.steps.map((step) => onLastSide(step, added)),
    added,
  );
  const change = {
    kind: 'server',
    server: last + added.length,
    group,
    wasAlone,
    story: { ...story, ensemble, steps },
    option: null,
  } as const;
  const found = trials.first([change]);
  return found !== null && found.after.outageUs <= before.outageUs / 2 ? found : null;
}

/** A standalone server needs limits, and a line of its own. It gets those of ZooKeeper's sample file. */
function asMember(ensemble: AuthoredEnsemble, id: number): AuthoredEnsemble {
  if (ensemble.zooCfg === undefined) return { ...ensemble, standalone: false };
  const lines = [ensemble.zooCfg]
    .flat()
    .join('\n')
    .split('\n')
    .filter((line) => !/^\s*server\.\d/.test(line));
  const limits = ['initLimit=10', 'syncLimit=5'].filter(
    (limit) => !lines.some((line) => line.trimStart().startsWith(limit.slice(0, 9))),
  );
  const { myid: _myid, ...others } = ensemble;
  return { ...others, zooCfg: [...lines, ...limits, serverLine(id)].join('\n') };
}

/** The address is one of the names reserved for examples (RFC 2606). */
const serverLine = (id: number): string => `server.${id}=zk${id}.example:2888:3888`;

const withServer = (ensemble: AuthoredEnsemble, server: number, group: number | null): AuthoredEnsemble =>
  ensemble.zooCfg === undefined ? inList(ensemble, server, group) : inFiles(ensemble, server, group);

function inList(ensemble: AuthoredServerList, server: number, group: number | null): AuthoredServerList {
  const { servers, groups } = ensemble;
  return {
    ...ensemble,
    servers: typeof servers === 'number' ? servers + 1 : [...servers, server],
    ...(groups === undefined || group === null ? {} : { groups: [...groups, [server]] }),
  };
}

function inFiles(ensemble: AuthoredZooCfg, server: number, group: number | null): AuthoredZooCfg {
  const { zooCfg, myid } = ensemble;
  const lines = [serverLine(server), ...(group === null ? [] : [`group.${group}=${server}`])].join('\n');
  const extended = (text: string): string => `${text.trimEnd()}\n${lines}\n`;
  if (typeof zooCfg === 'string')
    return {
      ...ensemble,
      zooCfg: extended(zooCfg),
      ...(myid === undefined ? {} : { myid: [...myid, String(server)] }),
    };
  const texts = zooCfg.map(extended);
  // Where each file has 0.0.0.0 in its own line, the new server needs the address from another file.
  const lineOf = (key: string): string | undefined =>
    texts
      .flatMap((text) => text.split('\n'))
      .find((line) => line.startsWith(key) && !line.includes('0.0.0.0:'));
  const own = (texts.at(-1) ?? '').replace(
    /^(server\.\d+=)0\.0\.0\.0:.*$/m,
    (line, key: string) => lineOf(key) ?? line,
  );
  return { ...ensemble, zooCfg: [...texts, own], myid: [...(myid ?? []), String(server)] };
}

/** Where a network is partitioned, the new servers are on the last side. */
const onLastSide = (step: AuthoredStep, added: readonly number[]): AuthoredStep =>
  'partition' in step
    ? {
        ...step,
        partition: step.partition.map((side, index) =>
          index === step.partition.length - 1 ? [...side, ...added] : side,
        ),
      }
    : step;

/** They start with the others; where those are started one by one, at the beginning. */
const startedToo = (steps: readonly AuthoredStep[], added: readonly number[]): readonly AuthoredStep[] =>
  steps.some((step) => 'start' in step && step.start === 'all')
    ? steps
    : [{ at: '0s', start: added }, ...steps];
