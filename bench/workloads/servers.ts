/** Servers in processes of their own: zablab's, and those of Debian's package `zookeeper`. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { SCALE } from '../scale.ts';
import { WireClient } from './wireClient.ts';

const START_MS_MAX = 60_000;
/** At a tiny scale, frequent attempts to connect would be most of the work. */
const RETRY_MS = Math.max(2, 0.1 / SCALE);
/** It names the jars that it needs. */
const JAR = '/usr/share/java/zookeeper.jar';

export const isRealInstalled = existsSync(JAR);

/** @param main - A class below `org.apache.zookeeper.server`. */
export const spawnReal = (main: string, ...argv: readonly string[]): ChildProcess =>
  spawn(
    'java',
    ['-Dzookeeper.admin.enableServer=false', '-cp', JAR, `org.apache.zookeeper.server.${main}`, ...argv],
    { stdio: 'ignore' },
  );

export const anyone = [{ perms: 31, scheme: 'world', id: 'anyone' }];

export const program = fileURLToPath(new URL('../../bin/main.cjs', import.meta.url));

export interface Server {
  readonly process: ChildProcess;
  readonly address: string;
  stop(): Promise<void>;
}

export function serverOf(child: ChildProcess, port: number): Server {
  const stop = async (): Promise<void> => {
    if (child.exitCode !== null) return;
    child.kill('SIGKILL');
    await once(child, 'exit');
  };
  return { process: child, address: `127.0.0.1:${port}`, stop };
}

export async function firstClient(address: string): Promise<WireClient> {
  const endMs = performance.now() + START_MS_MAX;
  for (;;) {
    try {
      return await WireClient.open(address);
    } catch (error) {
      if (performance.now() > endMs) throw error;
      await sleep(RETRY_MS);
    }
  }
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  return typeof address === 'object' && address !== null ? address.port : 0;
}
