import type { Translation } from '../../text/catalogue.ts';
import type { english } from '../posedTexts.ts';

export const chinese: Translation<typeof english> = {
  title: () => '你设定的选举',
  asks: () => '哪台服务器成为 Leader？为什么？',
};
