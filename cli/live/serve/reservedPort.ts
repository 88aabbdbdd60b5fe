/**
 * The port of a server is closed while that server is down. The system could then give it to another ensemble, which would tell the clients
 * of this one that their sessions have expired. It does not give away a port that a connection uses, so one idle connection reserves it.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

export interface ReservedPort {
  readonly port: number;
  release(): void;
}

/** @returns A free port on which nothing listens. Rejects if the host cannot be used. */
export async function reservePort(host: string): Promise<ReservedPort> {
  const ends: Socket[] = [];
  const keep = (socket: Socket): void => void ends.push(socket.on('error', () => {}).unref());
  const listener = createServer(keep);
  await once(listener.listen({ port: 0, host }), 'listening');
  const { address, port } = listener.address() as AddressInfo;
  const own = connect(port, address);
  keep(own);
  // Windows cannot connect to 0.0.0.0. The port is then only chosen.
  await new Promise((resolve) => {
    listener.once('connection', resolve);
    own.once('error', resolve);
  });
  listener.close();
  return {
    port,
    release() {
      for (const end of ends) end.destroy();
    },
  };
}
