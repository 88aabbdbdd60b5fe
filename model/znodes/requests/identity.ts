/** One of the identities of a connection: its address, or a user. */
export interface Identity {
  readonly scheme: string;
  readonly id: string;
}

/** Passes each access list. */
export const SUPERUSER: Identity = { scheme: 'super', id: '' };

/** What each connection is from its start. */
export const identityOfAddress = (address: string): Identity => ({ scheme: 'ip', id: address });

/** @returns The name that `whoAmI` shows. */
export function userOf({ scheme, id }: Identity): string {
  if (scheme === 'ip') return id;
  return scheme === 'digest' ? (id.split(':', 1)[0] ?? '') : '';
}
