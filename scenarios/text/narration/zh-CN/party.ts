/** What a server or client is called within a sentence: Chinese. */
import type { Party } from '../words.ts';

const words: Readonly<Record<string, string>> = {
  leader: '领导者',
  'a follower': '某个跟随者',
  'an observer': '某个观察者',
  'the last to sync': '最近完成同步的服务器',
  'the rest': '其余服务器',
  'a server': '某台服务器',
};

/** `客户端 1`, or the name that the story gives it. */
export const clientText = (client: number | string): string =>
  typeof client === 'number' ? `客户端 ${client}` : client;

export const who = (party: Party): string => {
  if (typeof party === 'object') return clientText(party.client);
  return typeof party === 'number' ? String(party) : (words[party] ?? party);
};

/** After a Chinese word and before one: a number takes spaces, a word takes none where it meets another. */
export const amid = (party: Party): string => {
  if (typeof party === 'number') return ` ${party} `;
  return typeof party === 'object' ? `${who(party)} ` : who(party);
};

/** At the beginning of a sentence or after 的: a number says what it counts, and digits take a space. */
export const server = (party: Party): string => (typeof party === 'number' ? `服务器 ${party}` : who(party));
