/** The sentences that the captions of the page's first run need: English. */
import { electionInEnglish } from './narration/election.ts';

export const firstInEnglish = { ...electionInEnglish };
