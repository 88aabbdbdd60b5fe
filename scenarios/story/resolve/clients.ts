/** Who the clients of a story are, and in which order their processes come. */
import type { Scenario } from '../authored/scenario.ts';
import type { AuthoredService } from '../authored/authoredService.ts';
import type { AuthoredAction, AuthoredRequest, AuthoredStep } from '../authored/authoredStep.ts';
import { micros } from '../syntax/latencyText.ts';
import { requestVerbs } from '../verbs/requests.ts';
import { serviceVerbs } from '../verbs/znodes.ts';
import { isPlaced } from './resolveMoment.ts';
import type { Cast } from './servers.ts';

/** By number or by name. */
type Client = number | string;

const REQUESTS: ReadonlySet<string> = new Set(Object.keys(requestVerbs));
const SERVICES: ReadonlySet<string> = new Set(Object.keys(serviceVerbs));

function verbIn(step: AuthoredAction, verbs: ReadonlySet<string>): string | null {
  for (const key in step) if (verbs.has(key)) return key;
  return null;
}

export const isRequest = (step: AuthoredAction): step is AuthoredRequest => verbIn(step, REQUESTS) !== null;

export const isService = (step: AuthoredAction): step is AuthoredService => verbIn(step, SERVICES) !== null;

/** @returns Who acts in a step; null where no client does. Without a word it is client 1. */
export function clientIn(step: AuthoredAction): Client | null {
  const verb = verbIn(step, SERVICES) ?? verbIn(step, REQUESTS);
  if (verb === null) return null;
  const asked = (step as Readonly<Record<string, { readonly by?: Client; readonly client?: number }>>)[verb];
  return asked?.by ?? asked?.client ?? 1;
}

const clientsIn = (steps: readonly AuthoredStep[]): readonly Client[] => [
  ...new Set(steps.map(clientIn).filter((client) => client !== null)),
];

const highestIn = (clients: readonly Client[]): number =>
  clients.reduce<number>((most, client) => (typeof client === 'number' ? Math.max(most, client) : most), 0);

/**
 * The clients with numbers come first, then those with names, in the order in which the story names them. What is placed within an instant changes
 * nothing before it: clients that only such steps name come last, each with its first step.
 */
export function clientsOf({
  ensemble,
  steps,
}: Pick<Scenario, 'ensemble' | 'steps'>): Pick<Cast, 'clients' | 'lateClients' | 'names'> {
  const early = clientsIn(steps.filter((step) => !isPlaced(step)));
  const numbered = ensemble.clients ?? highestIn(early);
  const names = early.filter((client) => typeof client === 'string');
  const late = clientsIn(steps.filter((step) => 'at' in step && isPlaced(step)).toSorted(byPlace)).filter(
    (client) => (typeof client === 'number' ? client > numbered : !names.includes(client)),
  );
  if ([...names, ...late].every((client) => typeof client === 'number')) {
    const clients = ensemble.clients ?? highestIn([numbered, ...late]);
    return { clients, lateClients: integers(numbered + 1, clients), names };
  }
  const known = numbered + names.length;
  const clients = known + late.length;
  return { clients, lateClients: integers(known + 1, clients), names: [...names, ...late.map(String)] };
}

const integers = (first: number, last: number): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index);

/** The order in which steps with times of their own happen. */
export const byPlace = (a: AuthoredStep, b: AuthoredStep): number =>
  'at' in a && 'at' in b ? micros(a.at) - micros(b.at) || (a.behind ?? 0) - (b.behind ?? 0) : 0;
