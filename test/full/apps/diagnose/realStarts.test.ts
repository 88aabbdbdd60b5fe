/** Recorded data directories with random damage: `diagnose` against real starts of Debian's ZooKeeper. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { repository, zablab } from '../../../cli/terminal.ts';
import { namesIn, unpacked } from '../../../apps/diagnose/incidents/corpus.ts';
import {
  applyDamage,
  type Databases,
  damage,
  databasesOf,
} from '../../../apps/diagnose/incidents/diskChanges.ts';
import { isFull } from '../../../support/amount.ts';
import { freePort } from '../../../support/freePort.ts';

const JAR = '/usr/share/java/zookeeper.jar';
const CASES = isFull ? 1_000 : 150;

interface Server {
  readonly id: number;
  readonly wouldStart: boolean;
  readonly certain: boolean;
  readonly lastZxid: string;
}

/** One JVM for all starts. @returns A function that answers `started ZXID` or `refused WHY`. */
function realServer(): (configuration: string) => Promise<string> {
  const source = join(repository, 'test/full/apps/diagnose/Starts.java');
  const classes = `${JAR}:/usr/share/java/slf4j-nop.jar`;
  const java = spawn('java', [
    '-Xmx256m',
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    '-cp',
    classes,
    source,
  ]);
  const closed = once(java, 'close');
  onTestFinished(async () => {
    java.stdin.end();
    await closed;
  });
  let errors = '';
  java.stderr.on('data', (text) => (errors += String(text)));
  java.stdin.on('error', (error) => (errors += error.message));
  const lines = createInterface(java.stdout)[Symbol.asyncIterator]();
  return async (configuration) => {
    java.stdin.write(`${configuration}\n`);
    const line = await lines.next();
    if (line.done === true) throw new Error(`Java has ended: ${errors}`);
    return line.value;
  };
}

/** The server binds only its election port, and is stopped before it dials another. */
function zooCfg({ data, log }: Databases, own: number, port: number): string {
  const portOf = (id: number): number => port + 2 * ((id - own + 3) % 3);
  const servers = [1, 2, 3].map((id) => `server.${id}=127.0.0.1:${portOf(id) + 1}:${portOf(id)}`);
  return [
    'tickTime=2000\ninitLimit=5\nsyncLimit=5\nadmin.enableServer=false',
    `dataDir=${dirname(data)}\ndataLogDir=${dirname(log)}`,
    ...servers,
  ].join('\n');
}

it('a damaged server starts if diagnose says so, and with that last zxid', async () => {
  expect(existsSync(JAR), 'apt-get install zookeeper default-jdk-headless').toBe(true);
  // Debian links the jar under a name with its version.
  const release = `~${/^zookeeper-([\d.]+)\.jar$/m.exec(readdirSync(dirname(JAR)).join('\n'))?.[1]}`;
  const root = unpacked('disks');
  onTestFinished(() => rmSync(root, { recursive: true }));
  const start = realServer();
  const recorded = namesIn('disks').flatMap((name) => ['zk1', 'zk2', 'zk3'].map((id) => join(name, id)));
  const [copy, configuration] = [join(root, 'copy'), join(root, 'zoo.cfg')];
  const seen = { started: 0, refused: 0, uncertain: 0 };
  await fc.assert(
    fc.property(fc.noBias(fc.constantFrom(...recorded)), damage, async (name, changes) => {
      rmSync(copy, { recursive: true, force: true });
      cpSync(join(root, name), copy, { recursive: true });
      const databases = databasesOf(copy);
      applyDamage(changes, databases);
      const { out, err } = await zablab(['diagnose', copy, '--release', release, '--json']);
      // The model has no such epochs.
      fc.pre(!err.includes('beyond two million'));
      expect(err).toBe('');
      const [said] = (JSON.parse(out) as { servers: [Server] }).servers;
      writeFileSync(configuration, zooCfg(databases, said.id, await freePort()));
      const real = await start(configuration);
      seen[said.certain ? (said.wouldStart ? 'started' : 'refused') : 'uncertain']++;
      if (!said.certain) return;
      expect(real.replace(/^refused .*/, 'refused'), `${real}\n${JSON.stringify(said)}`).toBe(
        said.wouldStart ? `started ${said.lastZxid}` : 'refused',
      );
    }),
    { numRuns: CASES },
  );
  expect(Math.min(seen.started, seen.refused)).toBeGreaterThan(CASES / 10);
  expect(seen.uncertain).toBeLessThan(CASES / 8);
});
