/** Barriers: no client passes early. */
import { closeBarrier, enterTogether, leaveTogether, openBarrier, passBarrier } from '../barrier.ts';
import { Together } from '../conditions.ts';
import { joinQueue } from '../synchronousQueue.ts';
import { all, NAMES, persist, prepare, someMs, type Trial } from './trial.ts';

export const barrier: Trial = async (clients, choices) => {
  let isOpen = false;
  const closed = persist(clients, 'closes', (zk) => closeBarrier(zk, '/barrier'));
  // They connect before it is closed: a session that begins later has seen that already.
  const passing = all(clients, async (zk) => {
    await closed;
    await passBarrier(zk, '/barrier');
    if (!isOpen) throw new Error('a client passes a closed barrier');
  });
  const open = async (): Promise<void> => {
    await closed;
    await clients.sleep(someMs(choices));
    isOpen = true;
    await persist(clients, 'opens', (zk) => openBarrier(zk, '/barrier'));
  };
  await Promise.all([passing, open()]);
};

export const doubleBarrier: Trial = async (clients, choices) => {
  await prepare(clients, '/barrier');
  const entering = new Together(NAMES.length);
  const leaving = new Set<string>();
  let isEarly = false;
  const lostSessions = await all(clients, async (zk, name) => {
    await zk.sleep(someMs(choices));
    entering.enters(name);
    await enterTogether(zk, '/barrier', name, NAMES.length);
    entering.passes(name);
    await zk.sleep(someMs(choices));
    leaving.add(name);
    await leaveTogether(zk, '/barrier', name);
    isEarly ||= leaving.size < NAMES.length;
  });
  // A client whose session has expired has left, too.
  if (isEarly && lostSessions === 0) throw new Error('a client leaves while another one works');
};

export const synchronousQueue: Trial = async (clients, choices) => {
  await prepare(clients, '/queue');
  const members = new Together(NAMES.length);
  await all(clients, async (zk, name) => {
    await zk.sleep(someMs(choices));
    members.enters(name);
    const queue = await joinQueue(zk, '/queue', name, NAMES.length);
    members.passes(name);
    await queue.put(name);
  });
};
