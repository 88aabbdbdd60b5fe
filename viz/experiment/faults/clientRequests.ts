/** Requests that a click sends, as `--do` takes them, and which client sends them. */
import { pathMistake } from '../../../model/znodes/requests/path.ts';
import { writeIntervention } from '../../../scenarios/story/intervention/writeIntervention.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { ClientView } from '../../trace/clientView.ts';
import type { ClientLabel } from '../../trace/clientText.ts';

export const requestNames = ['create', 'set', 'get', 'getAndWatch', 'syncAndGet', 'delete'] as const;
export type RequestName = (typeof requestNames)[number];

/** What the form says. */
export interface RequestForm {
  readonly client: ClientLabel;
  readonly path: string;
  readonly data: string;
  readonly isEphemeral: boolean;
}

/** @param through - The server to use; null: the one that the client is connected to. */
export function requestWords(
  name: RequestName,
  { client: by, path, data, isEphemeral }: RequestForm,
  through: ProcessId | null,
): string {
  const asked = { path, by, ...(through === null ? {} : { through }) };
  const moment = { at: '0s' } as const;
  switch (name) {
    case 'create':
      return said({ ...moment, create: { ...asked, data, ...(isEphemeral ? { ephemeral: true } : {}) } });
    case 'set':
      return said({ ...moment, set: { ...asked, data } });
    case 'get':
      return said({ ...moment, get: asked });
    case 'getAndWatch':
      return said({ ...moment, get: { ...asked, watch: true } });
    case 'syncAndGet':
      return said({ ...moment, get: { ...asked, sync: true } });
    case 'delete':
      return said({ ...moment, delete: asked });
  }
}

/** Without the moment, which is that of the cursor. */
const said = (step: Parameters<typeof writeIntervention>[0]): string =>
  writeIntervention(step).replace(/^\S+ /u, '');

/** @returns Whether the form says something that can be asked for: the root is always there, so it is not created or deleted. */
export const canAsk = (name: RequestName, { path }: RequestForm): boolean =>
  pathMistake(path) === null && (path !== '/' || (name !== 'create' && name !== 'delete'));

/** As the stories call them. */
const names = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank', 'grace', 'heidi'];

export function newClientName(clients: readonly Pick<ClientView, 'label'>[]): string {
  const isFree = (name: string): boolean => !clients.some(({ label }) => label === name);
  return names.find(isFree) ?? `client-${clients.length + 1}`;
}

/** @returns Clients that can ask for znodes, those of this server first; last a new one. */
export function askingClients(clients: readonly ClientView[], server: ProcessId): readonly ClientLabel[] {
  const able = clients.filter(({ condition, label }) => condition === 'running' && typeof label === 'string');
  const isHere = ({ link }: ClientView): boolean => link?.server === server;
  return [
    ...able.filter(isHere).map(({ label }) => label),
    newClientName(clients),
    ...able.filter((client) => !isHere(client)).map(({ label }) => label),
  ];
}
