/** A signal ends `fuzz --exec` with its command, and leaves no partial file. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { binary, folderWith } from '../../cli/host.ts';

it.each(['SIGQUIT', 'SIGHUP'] as const)('%s', async (signal) => {
  // The command lives as long as its connection to this test.
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const folder = folderWith({ 'waits.cjs': `require('net').connect(${port}, '127.0.0.1').resume();` });
  const argv = [binary, 'fuzz', '--exec', 'node waits.cjs', '--junit', 'j.xml'];
  const child = spawn(process.execPath, argv, { cwd: folder.path, stdio: 'ignore' });
  const [socket] = (await once(server, 'connection')) as [Socket];
  onTestFinished(() => {
    socket.destroy();
    server.close();
    folder.remove();
  });
  const closed = once(socket.resume(), 'close');
  child.kill(signal);
  expect(await once(child, 'exit')).toEqual([130, null]);
  await closed;
  expect(readdirSync(folder.path).sort()).toEqual(['j.xml', 'waits.cjs']);
});
