/** Why no real ensemble has the disks that the user has set. */
import { sayInEach } from '../text/translated.ts';
import { chinese } from './zh-CN/impossibleTexts.ts';

export const english = {
  lacksLogged: (p: { id: number; epoch: number; zxid: string }) =>
    `No real ensemble has these disks. A quorum logged ${p.zxid} before epoch ${p.epoch}, so server ${p.id} would have got it when it entered that epoch.`,
  ahead: (p: { id: number; epoch: number; zxid: string }) =>
    `No real ensemble has these disks. Server ${p.id} has ${p.zxid}, but a leader proposes it only after a quorum has entered epoch ${p.epoch}.`,
};

// The mark keeps these texts out of the page's first load, which needs only `posedOf`.
export const impossibleText = /* @__PURE__ */ sayInEach(english, chinese);
