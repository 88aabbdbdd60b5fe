/** Texts that only `zablab worker` prints. */
import { count } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'wrong.queueForgotten': () =>
    'missing queue: give the address of a Redis server, such as --queue redis://localhost:6379, or set ZABLAB_QUEUE',
  'worker.waits': (p: { queue: string; build: string; workers: number }) =>
    `Waiting for runs from ${p.queue} with ${count(p.workers, 'thread')}, as build ${p.build}. Stop with Ctrl-C.`,
  'worker.ended': (p: { chunks: number }) =>
    `Stopped after ${count(p.chunks, 'chunk')} of runs. Other workers take over the remaining runs.`,
};

export const workerMessage = messagesOf(english, chinese);
