/** A client that does not read its replies must wait. */
import { EventEmitter } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { RequestGate } from '../../../cli/live/serve/requestGate.ts';

it('requests pass as fast as their replies are read, whole and in order', async () => {
  const socket = Object.assign(new EventEmitter(), {
    writableLength: 0,
    write: (bytes: Uint8Array) => (socket.writableLength += bytes.length),
    isPaused: () => false,
    pause: () => {},
    resume: () => {},
  });
  const passed: Buffer[] = [];
  const gate = new RequestGate(socket as never, (bytes) => passed.push(bytes));
  const requests = Buffer.concat(
    Array.from({ length: 1_000 }, (_, at) => Buffer.of(0, 0, 0, 2, at >> 8, at & 255)),
  );
  for (let at = 0; at < requests.length; at += 7) gate.add(requests.subarray(at, at + 7));
  const reply = new Uint8Array(100_000);
  let answered = 0;
  const serve = async (): Promise<void> => {
    for (const count = Buffer.concat(passed).length / 6; answered < count; answered++) gate.reply(reply);
    await setImmediate();
  };
  for (let round = 0; round < 10; round++) await serve();
  expect(answered).toBe(128);
  for (let round = 0; round < 10; round++) {
    socket.writableLength = 0;
    socket.emit('drain');
    await serve();
  }
  expect(Buffer.concat(passed)).toEqual(requests);
});
