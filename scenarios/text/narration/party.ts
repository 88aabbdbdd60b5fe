/** What a server or client is called within a sentence: English. */
import { clientText } from '../expectations.ts';
import type { Party } from './words.ts';

export const who = (party: Party): string =>
  typeof party === 'object' ? clientText(party.client) : party === 'leader' ? 'the leader' : String(party);
