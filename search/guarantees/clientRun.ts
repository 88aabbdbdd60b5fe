import type { Account } from '../../scenarios/run/account/account.ts';
import type { Frame } from '../added/frame.ts';
import type { Outcome } from '../subject.ts';
export const playClients = (_frame: Frame, _seed: string, _account: Account): Outcome | null => null;
