/** Half of the servers cannot be a quorum: finds out whether one more server, at a place of its own, keeps the ensemble available. */
import type {
  AuthoredEnsemble,
  AuthoredServerList,
  AuthoredZooCfg,
} from '../../story/authored/authoredEnsemble.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { type Budget, type Measured, measure } from './measure.ts';

export interface ServerRemedy {
  readonly kind: 'server';
  /** The new server. */
  readonly server: number;
  /** Its own group, if the ensemble has groups. */
  readonly group: number | null;
  readonly after: Measured;
  readonly story: Scenario;
}

export function serverRemedy(story: Scenario, before: Measured, budget: Budget): ServerRemedy | null {
  const { servers } = resolveScenario(story).run.ensemble;
  const server = Math.max(...servers.map(({ id }) => id)) + 1;
  const groups = servers.flatMap(({ group }) => (group === undefined ? [] : [group]));
  const group = groups.length === 0 ? null : Math.max(...groups) + 1;
  const changed = {
    ...story,
    ensemble: withServer(story.ensemble, server, group),
    steps: startedToo(
      story.steps.map((step) => onLastSide(step, server)),
      server,
    ),
  };
  const after = measure(changed, budget);
  if (after === null || after.outageUs > before.outageUs / 2) return null;
  return { kind: 'server', server, group, after, story: changed };
}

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

/** The address is one of the names reserved for examples (RFC 2606). */
function inFiles(ensemble: AuthoredZooCfg, server: number, group: number | null): AuthoredZooCfg {
  const { zooCfg, myid } = ensemble;
  const lines = [
    `server.${server}=third-site.example:2888:3888`,
    ...(group === null ? [] : [`group.${group}=${server}`]),
  ].join('\n');
  const extended = (text: string): string => `${text.trimEnd()}\n${lines}\n`;
  if (typeof zooCfg === 'string')
    return {
      ...ensemble,
      zooCfg: extended(zooCfg),
      ...(myid === undefined ? {} : { myid: [...myid, String(server)] }),
    };
  const texts = zooCfg.map(extended);
  return { ...ensemble, zooCfg: [...texts, texts.at(-1) ?? ''], myid: [...(myid ?? []), String(server)] };
}

/** Where a network is partitioned, the new server is on the last side. */
const onLastSide = (step: AuthoredStep, server: number): AuthoredStep =>
  'partition' in step
    ? {
        ...step,
        partition: step.partition.map((side, index) =>
          index === step.partition.length - 1 ? [...side, server] : side,
        ),
      }
    : step;

/** It starts with the others; where they are started one by one, at the beginning. */
const startedToo = (steps: readonly AuthoredStep[], server: number): readonly AuthoredStep[] =>
  steps.some((step) => 'start' in step && step.start === 'all')
    ? steps
    : [{ at: '0s', start: server }, ...steps];
