/** What a server prints about itself when a client sends four letters instead of a request. Source: `org.apache.zookeeper.server.command`. */
import type { ServerInfo } from './serverInfo.ts';
import { dump } from './dump.ts';
import { mntr } from './monitor.ts';
import { conf, dirs, envi } from './settings.ts';
import { cons, srvr, stat } from './status.ts';
import { wchc, wchp, wchs } from './watches.ts';
import type { FourLetterWord } from './words.ts';

/** `ZooTrace.DEFAULT_TRACE`: what a server logs in detail. */
const TRACE_MASK = '306';

export function answerWord(word: FourLetterWord, asked: ServerInfo): string {
  const isServing = asked.mode !== 'looking';
  switch (word) {
    case 'ruok':
      return 'imok';
    case 'gtmk':
    case 'stmk':
      return TRACE_MASK;
    case 'envi':
      return envi(asked);
    case 'isro':
      return !isServing ? 'null' : asked.mode === 'read-only' ? 'ro' : 'rw';
    default:
      return isServing ? answers[word](asked) : NOT_SERVING;
  }
}

const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests\n';

const answers: Readonly<
  Record<Exclude<FourLetterWord, 'ruok' | 'gtmk' | 'stmk' | 'envi' | 'isro'>, (asked: ServerInfo) => string>
> = {
  srvr,
  stat,
  cons,
  mntr,
  conf,
  dump,
  wchs,
  wchc,
  wchp,
  dirs,
  crst: ({ traffic, state }) => {
    traffic.resetConnections(state.id);
    return 'Connection stats reset.\n';
  },
  srst: ({ traffic, state }) => {
    traffic.resetServer(state.id);
    return 'Server stats reset.\n';
  },
  // One line for each 128 transactions; the state of a simulated server has another digest than the real one's.
  hash: () => '',
};
