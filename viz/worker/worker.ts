/** Entry point of the worker. */
import type { ToWorker } from '../trace/messages.ts';
import { Answering } from './answering.ts';

const answering = new Answering((message, handOver = []) =>
  postMessage(message, { transfer: [...handOver] }),
);

addEventListener('message', ({ data }: MessageEvent<ToWorker>) => void answering.hear(data));
