/** What `envi` prints about the process. A real server prints the properties of its Java machine here. Source: `Environment.list`. */
import { arch, homedir, release, totalmem, type, freemem } from 'node:os';

export const environment = (): Readonly<Record<string, string>> => ({
  'host.name': 'localhost',
  'os.name': type(),
  'os.arch': arch(),
  'os.version': release(),
  'user.home': homedir(),
  'user.dir': process.cwd(),
  'os.memory.free': `${megabytes(freemem())}MB`,
  'os.memory.max': `${megabytes(totalmem())}MB`,
  'os.memory.total': `${megabytes(process.memoryUsage.rss())}MB`,
});

const megabytes = (bytes: number): number => Math.round(bytes / 1_048_576);
