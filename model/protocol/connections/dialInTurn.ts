/**
 * Dialling in older releases: a thread that needs a connection dials by itself and waits for the answer, up to `cnxTimeout`. Meanwhile it
 * holds the lock of the connection manager, so any other thread that needs a connection waits for its turn. One dead host on the list
 * delays the votes to all others.
 *
 * Source: `QuorumCnxManager.connectOne`, synchronized, up to 3.5.7 and in 3.6.0; since ZOOKEEPER-3756 each dial has a thread of its own.
 */
import { wake } from '../../server/wake.ts';
import type { Dialler, Server, TurnToDial } from '../../server/server.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';

/** Opens a connection. @returns False if there is one already. */
type DialNow = (peer: number) => boolean;

/** A thread needs a connection to a peer: it waits for the lock, and then for the end of its dial. */
export function dialInTurn(self: Server, turn: TurnToDial, dialNow: DialNow, out: ZabOutbox): void {
  self.turnsToDial = [...self.turnsToDial, turn];
  if (self.turnsToDial.length === 1) takeTurns(self, dialNow);
  if (isDialling(self, 'sender')) out.block('sender');
  if (isDialling(self, 'main')) out.cancelTimer('poll');
  if (isDialling(self, 'main') || holdsUpElection(self)) out.block('main');
  if (holdsUpElection(self)) out.block('receiver');
}

/** The dial of the thread that holds the lock has ended, and the thread continues. */
export function endTurn(self: Server, dialNow: DialNow, out: ZabOutbox): void {
  const wasDialling = (dialler: Dialler): boolean => before.some((turn) => turn.dialler === dialler);
  const before = self.turnsToDial;
  self.turnsToDial = before.slice(1);
  takeTurns(self, dialNow);
  if (!isDialling(self, 'sender')) out.resume('sender');
  if (wasDialling('listener') && !isDialling(self, 'listener')) out.post('listener', wake);
  if (holdsUpElection(self)) return;
  if (self.release.dialBlocks === 'election') out.resume('receiver');
  const { role } = self;
  if (role.kind !== 'looking' || role.election === null || isDialling(self, 'main')) return;
  out.resume('main');
  if (wasDialling('main')) out.setTimer('poll', role.election.pollMs * 1_000);
}

export const isDialling = ({ turnsToDial }: Readonly<Server>, dialler: Dialler): boolean =>
  turnsToDial.some((turn) => turn.dialler === dialler);

/** In 3.5 and 3.6.0 a dial also holds the lock of the configuration, which the election needs for each vote. */
export const holdsUpElection = ({ release, turnsToDial }: Readonly<Server>): boolean =>
  release.dialBlocks === 'election' && turnsToDial.length > 0;

/** Gives the lock to one thread after the other, until one has to wait for an answer. */
function takeTurns(self: Server, dialNow: DialNow): void {
  for (;;) {
    const [next] = self.turnsToDial;
    if (next === undefined || dialNow(next.peer)) return;
    self.turnsToDial = self.turnsToDial.slice(1);
  }
}
