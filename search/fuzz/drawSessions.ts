/**
 * What clients with sessions do in the first act: they make znodes of every kind in a small tree, watch it, move to other servers, and sometimes
 * are silent until their sessions expire. There are few paths, so that clients meet.
 */
import type { AuthoredServerList } from '../../scenarios/story/authored/authoredEnsemble.ts';
import type {
  AuthoredCreate,
  AuthoredPart,
  AuthoredService,
} from '../../scenarios/story/authored/authoredService.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { type Moment, ms, thenAfter, when } from './disturbances/context.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';

/** Mostly parents of others. */
export const UPPER = ['/a', '/b'] as const;
const LOWER = ['/a/a', '/a/b', '/b/a', '/b/a/a'] as const;
export const PATHS: readonly string[] = [...UPPER, ...LOWER];

/** What the requests of a run are drawn from. */
export interface Visiting {
  readonly choices: RandomChoices;
  readonly ids: readonly number[];
  readonly clients: readonly number[];
  readonly tickTime: number;
  /** By default, all of `PATHS`. */
  readonly paths?: readonly string[];
  /** Cases of `drawRequest`; by default, those below `COMMON_KINDS`. */
  readonly kinds?: readonly number[];
}

const COMMON_KINDS = 24;
export const REQUEST_KINDS = 27;

/** One client sends a few requests. */
export function drawVisit(visiting: Visiting, drawWhen: () => Moment): readonly AuthoredStep[] {
  const { choices, clients } = visiting;
  const by = choices.pick(clients);
  return [
    when(drawWhen(), drawRequest(visiting, by, choices.chance(25))),
    // Some are sent at once: the leader checks them before those in front of them are applied.
    ...Array.from({ length: choices.pick([0, 1, 2, 5]) }, () =>
      thenAfter(choices.pick([0, 0, 1, 20]), drawRequest(visiting, by, false)),
    ),
  ];
}

/** The requests of a drawn story. Some come from all clients at once, and in some runs a client dies. */
export function drawZnodeSteps(
  visiting: Visiting,
  visits: number,
  drawMs: () => number,
): readonly AuthoredStep[] {
  const { choices, clients, paths = PATHS } = visiting;
  const at = (): Moment => ({ at: ms(drawMs()) });
  const together = (): readonly AuthoredStep[] => {
    const moment = at();
    return clients.map((by) => when(moment, drawRequest(visiting, by, false)));
  };
  // Sessions on one server share its pings to the leader.
  const first = { path: '/a', through: choices.pick(visiting.ids), timeout: ms(4 * visiting.tickTime) };
  return [
    ...(choices.chance(30) ? clients.map((by) => ({ at: '400ms', exists: { ...first, by } })) : []),
    ...(paths.length > 1 ? [{ every: '700ms', times: 3, create: { path: '/a', by: 1, data: '0' } }] : []),
    ...Array.from({ length: visits }, () =>
      choices.chance(25) ? together() : drawVisit(visiting, at),
    ).flat(),
    ...(choices.chance(20) ? [when(at(), { killClient: { by: choices.pick(clients) } })] : []),
  ];
}

/** When the last writer has its first reply, each client reads the data and the children of all paths. */
export const auditOf = (
  clients: readonly number[],
  paths: readonly string[],
  writer: number,
): readonly AuthoredStep[] =>
  clients.flatMap((by): readonly AuthoredStep[] => [
    { after: `clientAnswered by ${writer}`, children: { path: '/', by, sync: true } },
    ...paths.flatMap((path) => [
      thenAfter(0, { get: { path, by } }),
      thenAfter(0, { children: { path, by } }),
    ]),
  ]);

/** In some runs sessions begin on one server only. */
export const drawSessionSettings = (
  choices: RandomChoices,
): Pick<AuthoredServerList, 'localSessionsEnabled' | 'localSessionsUpgradingEnabled'> =>
  choices.chance(15) ? { localSessionsEnabled: true, localSessionsUpgradingEnabled: choices.chance(70) } : {};

const drawPath = ({ choices, paths }: Visiting): string =>
  choices.pick(paths ?? (choices.chance(30) ? UPPER : LOWER));

type Step = AuthoredService & { readonly for?: string };

function drawRequest(visiting: Visiting, by: number, moves: boolean): Step {
  const { choices, ids, tickTime, kinds } = visiting;
  const asked = {
    by,
    ...(moves ? { through: choices.pick(ids) } : {}),
    timeout: ms(tickTime * choices.pick([3, 6, 20])),
  };
  const path = drawPath(visiting);
  const read = {
    path,
    ...asked,
    ...(choices.chance(60) ? { watch: true } : {}),
    ...(choices.chance(20) ? { sync: true } : {}),
  };
  switch (kinds === undefined ? choices.below(COMMON_KINDS) : choices.pick(kinds)) {
    case 0:
      return { closeSession: { by } };
    case 1:
      return { pauseClient: { by }, for: ms(tickTime * choices.pick([1, 3, 6, 12])) };
    case 2:
    case 3:
      return { watch: { path, ...asked, ...(choices.chance(50) ? { below: true } : {}) } };
    case 4:
    case 5:
    case 6:
      return { get: read };
    case 7:
    case 8:
    case 9:
      return { children: read };
    case 10:
    case 11:
      return { exists: read };
    case 12:
    case 13: {
      const parts = Array.from({ length: choices.between(1, 4) }, () => drawChange(visiting));
      return { multi: { ...asked, parts } };
    }
    case 24:
      return { create: { path, ...asked, acl: `world:anyone:${choices.pick(['r', 'cdw', 'rw', 'cdr'])}` } };
    case 25:
      return { set: { path, ...asked, data: `${by}`, version: choices.pick([0, 0, 1]) } };
    case 26:
      return { create: { path, ...asked, ephemeral: true } };
    default: {
      const change = drawChange(visiting);
      if ('create' in change) return { create: { ...change.create, ...asked } };
      if ('set' in change) return { set: { ...change.set, ...asked } };
      return 'delete' in change ? { delete: { ...change.delete, ...asked } } : { get: read };
    }
  }
}

function drawChange(visiting: Visiting): AuthoredPart {
  const { choices } = visiting;
  const path = drawPath(visiting);
  const version = choices.pick([-1, -1, -1, 0, 1]);
  switch (choices.below(10)) {
    case 0:
      return { check: { path, version } };
    case 1:
    case 2:
      return { delete: { path, version } };
    case 3:
    case 4:
    case 5:
      return { set: { path, data: `${choices.below(100)}`, version } };
    default:
      return { create: { path, ...drawKind(choices) } };
  }
}

type Kind = Pick<AuthoredCreate, 'ephemeral' | 'sequential' | 'container' | 'ttl'>;

function drawKind(choices: RandomChoices): Kind {
  const sequence = choices.chance(25) ? { sequential: true } : {};
  switch (choices.below(8)) {
    case 0:
      return { container: true };
    case 1:
      return { ttl: ms(choices.pick([1, 500, 30_000])), ...sequence };
    case 2:
    case 3:
    case 4:
      return sequence;
    default:
      return { ephemeral: true, ...sequence };
  }
}
