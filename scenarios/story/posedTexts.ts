/** Texts of an election whose servers the user has set. */
import { sayInEach } from '../text/translated.ts';
import { chinese } from './zh-CN/posedTexts.ts';

export const english = {
  title: () => 'An election with your servers',
  asks: () => 'Which server leads, and why?',
  lacksLogged: (p: { id: number; epoch: number; zxid: string }) =>
    `No real ensemble has these disks. A quorum logged ${p.zxid} before epoch ${p.epoch}, so server ${p.id} would have got it when it entered that epoch.`,
  ahead: (p: { id: number; epoch: number; zxid: string }) =>
    `No real ensemble has these disks. Server ${p.id} has ${p.zxid}, but a leader proposes it only after a quorum has entered epoch ${p.epoch}.`,
};

export const posedText = sayInEach(english, chinese);
