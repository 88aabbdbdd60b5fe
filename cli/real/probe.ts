/** Asks a real server what it is, and reads its znodes, as any client can. */
import type { Reply } from '../../model/znodes/requests/reply.ts';
import type { SentRequest } from '../../model/znodes/requests/request.ts';
import { JuteReader } from '../../model/znodes/wire/juteReader.ts';
import { readReply } from '../../model/znodes/wire/replyFrame.ts';
import { requestFrame } from '../../model/znodes/wire/requestFrame.ts';
import { textOf } from '../../model/znodes/wire/utf8.ts';
import { newSessionFrame } from '../../apps/conform/lockstep/clients.ts';
import { readLengthFrame } from '../../apps/conform/lockstep/packets.ts';
import type { ServerView, Znodes } from '../../apps/conform/lockstep/script.ts';
import { type Loopback, onFrames } from './loopback.ts';
import type { RealServer } from './server.ts';

export async function viewOf(server: RealServer, network: Loopback): Promise<ServerView> {
  const { files, isRunning } = server;
  const socket = isRunning ? await network.dial(server.id, 'client') : null;
  let answer = '';
  socket?.on('data', (bytes: Buffer) => (answer += bytes.toString())).write('srvr');
  if (socket !== null) await server.until(() => socket.destroyed, 'none');
  socket?.destroy();
  const mode = /Mode: (leader|follower|observer|standalone)/.exec(answer)?.[1] as
    | ServerView['state']
    | undefined;
  const zxid = /Zxid: (0x\w+)/.exec(answer)?.[1];
  return {
    up: isRunning,
    state: isRunning ? (mode ?? 'looking') : null,
    zxid: zxid === undefined ? null : Number(zxid),
    acceptedEpoch: files.epoch('acceptedEpoch'),
    currentEpoch: files.epoch('currentEpoch'),
    log: files.zxids(),
  };
}

/**
 * @param settle - Returns when no server has more to do.
 * @param whose - `leader`: without those that its leader lacks, which judges each `check`.
 * @returns Null if it opens no session.
 */
export async function znodesOf(
  server: RealServer,
  network: Loopback,
  settle: () => Promise<void>,
  whose: 'own' | 'leader' = 'own',
): Promise<Znodes | null> {
  const socket = await network.dial(server.id, 'client');
  if (socket === null) return null;
  const frames: Uint8Array[] = [];
  onFrames(socket, readLengthFrame, ({ bytes }) => frames.push(bytes));
  const exchange = async (sent: readonly Uint8Array[]): Promise<readonly Uint8Array[] | null> => {
    socket.write(Buffer.concat(sent));
    for (let idle = 0; idle < 3 && frames.length < sent.length; idle++) {
      const before = frames.length;
      server.wake();
      await settle();
      if (frames.length > before) idle = 0;
    }
    return frames.length < sent.length ? null : frames.splice(0);
  };
  const ask = async (requests: readonly SentRequest[]): Promise<readonly Reply[] | undefined> =>
    (await exchange(requests.map((request, xid) => requestFrame(xid + 1, request))))?.flatMap((frame) => {
      const received = readReply(new JuteReader(frame.subarray(4)), (xid) => requests[xid - 1]?.type);
      return received.type === 'reply' ? received.reply : [];
    });
  const znodes = (await exchange([newSessionFrame()])) && (await readTree(ask));
  const all = whose === 'leader' ? [...(znodes ?? [])] : [];
  const checks =
    all.length > 0 &&
    (await ask(all.map(([path]) => ({ type: 'multi', parts: [{ type: 'check', path, version: -1 }] }))));
  socket.destroy();
  const isMissing = ({ body }: Reply): boolean =>
    body?.type === 'results' && body.results.some((one) => one.type === 'error' && one.error === 'NONODE');
  return checks ? new Map(all.filter((_, at) => !checks.slice(at, at + 1).some(isMissing))) : znodes;
}

async function readTree(
  ask: (requests: readonly SentRequest[]) => Promise<readonly Reply[] | undefined>,
): Promise<Znodes | null> {
  const znodes = new Map<string, { data: string; mzxid: number } | null>();
  for (let paths = ['/']; paths.length > 0;) {
    const replies = await ask(
      paths.flatMap((path) =>
        (['getData', 'getChildren'] as const).map((type) => ({ type, path, watch: false })),
      ),
    );
    if (replies === undefined) return null;
    paths = paths.flatMap((path, index) => {
      const [own, below] = [replies[2 * index]?.body, replies[2 * index + 1]?.body];
      znodes.set(path, own?.type === 'data' ? { data: textOf(own.data ?? ''), mzxid: own.stat.mzxid } : null);
      const names = below?.type === 'children' ? below.children.toSorted() : [];
      return names
        .map((name) => `${path === '/' ? '' : path}/${name}`)
        .filter((child) => child !== '/zookeeper');
    });
  }
  return znodes;
}
