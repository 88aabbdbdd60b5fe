import type { Translation } from '../../text/catalogue.ts';
import type { english } from '../impossibleTexts.ts';

export const chinese: Translation<typeof english> = {
  lacksLogged: (p) =>
    `真实的集群不会有这样的磁盘：过半的服务器在 epoch ${p.epoch} 之前就记录了 ${p.zxid}，所以服务器 ${p.id} 进入该 epoch 时一定会得到它。`,
  ahead: (p) =>
    `真实的集群不会有这样的磁盘：服务器 ${p.id} 有 ${p.zxid}，但只有过半的服务器进入 epoch ${p.epoch} 之后，Leader 才会提议它。`,
};
