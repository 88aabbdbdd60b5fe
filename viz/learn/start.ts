/** The lesson for those who are new. */
import type { Lab } from '../app/lab.ts';
import { quorumLesson } from './quorum.ts';
import { take } from './taking.ts';

export const startFirst = (lab: Lab): void => take(lab, { lesson: quorumLesson, step: 0 });
