/** Verbs about the clients of an ensemble that serves. */
import { readIntervention } from '../../scenarios/story/intervention/readIntervention.ts';
import { readSession, sessionOf } from '../../scenarios/story/resolve/addressees.ts';
import { count, duration } from '../../scenarios/text/format.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import type { Host } from '../../clients/host/host.ts';
import { type OpenSession, openSessions } from '../../clients/host/sessionList.ts';

/** @returns `client 1 session 0x100… (7205…) server 2 timeout 10s 1 ephemeral; client 2 …`. */
export const sessionsText = ({ ensemble }: Host): string =>
  openSessions(ensemble)
    .map(({ client, session, server, timeoutMs, ephemerals }) =>
      [
        client === null ? 'no client' : `client ${client}`,
        `session ${session} (${BigInt.asIntN(64, BigInt(session))})`,
        server === null ? 'disconnected' : `server ${server}`,
        `timeout ${duration(timeoutMs * 1_000)}`,
        count(ephemerals, 'ephemeral'),
      ].join(', '),
    )
    .join('; ') || 'no sessions';

/** @throws ScenarioError if no open session has this client or id. */
function sessionNamed(named: number | string, { ensemble }: Host): OpenSession {
  const id = readSession(String(named));
  const found = openSessions(ensemble).findLast(({ client, session }) => client === named || session === id);
  if (found === undefined)
    throw new ScenarioError([], { id: 'clientFault.unknown', params: { client: named } });
  return found;
}

/** A fault for a client that does not exist would be answered with `ok`, and do nothing. Names are those of a story, which checks them. */
export function requireNamedClient(line: string, host: Host): void {
  const step = readIntervention(`0s ${line}`);
  const named = 'disconnect' in step ? step.disconnect : 'isolate' in step ? step.isolate : 'all';
  if (typeof named === 'number' || readSession(named) !== null) sessionNamed(named, host);
}

/** @returns The session that `expire` means, or `all`. */
export function sessionToExpire(line: string, host: Host): string {
  const step = readIntervention(`0s ${line}`);
  const named = 'expire' in step ? step.expire : 'all';
  return typeof named === 'number' ? sessionNamed(named, host).session : sessionOf(named, []);
}
