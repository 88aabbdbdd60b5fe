/** The ports of ensembles that run side by side, as those of `fuzz --exec` do. */
import { expect, it, onTestFinished } from 'vitest';
import { ClientPorts } from '../../cli/live/serve/clientPorts.ts';

const members = [1, 2, 3, 4, 5, 6, 7, 8, 9];

const setUp = (ports: ClientPorts, isUp: boolean): void =>
  ports.follow(
    () => isUp,
    () => null,
  );

// Without a reservation, Linux gives away about seven of these ports twice.
it('no ensemble gets the port of a server that is down', async () => {
  const ensembles: ClientPorts[] = [];
  for (let count = 0; count < 35; count++) {
    const ports = new ClientPorts({ members, spare: [] }, '127.0.0.1', (socket) => socket.destroy());
    onTestFinished(() => ports.close());
    await ports.open(0);
    setUp(ports, false);
    ensembles.push(ports);
  }
  const numbers = ensembles.flatMap((ports) => members.map((server) => ports.portOf(server)));
  expect(new Set(numbers).size).toBe(numbers.length);
  for (const ports of ensembles.slice(0, 1)) {
    setUp(ports, true);
    await expect(ports.untilOpen()).resolves.toBeUndefined();
  }
});
