/** Texts of an election whose servers the user has set. */
import { sayInEach } from '../text/translated.ts';
import { chinese } from './zh-CN/posedTexts.ts';

export const english = {
  title: () => 'An election with your servers',
  asks: () => 'Which server leads, and why?',
};

export const posedText = sayInEach(english, chinese);
