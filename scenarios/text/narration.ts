/** The narration of a run: English. Servers are named by their ids; terms of the protocol are not translated. */
import { breachesInEnglish } from './narration/breaches.ts';
import { rowsInEnglish } from './narration/rows.ts';

export const narrationInEnglish = { ...rowsInEnglish, ...breachesInEnglish };
