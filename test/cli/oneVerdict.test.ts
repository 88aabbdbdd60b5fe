/** `check`, `diagnose` and a rollout agree on a configuration, and none of them passes what it has not judged. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { cfg, statefulSet, service } from '../apps/diagnose/configurations.ts';
import { folderWith, zablab } from './terminal.ts';

type Files = Readonly<Record<string, string>>;

function commandsOn(files: Files) {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, name)), { recursive: true });
    writeFileSync(join(folder.path, name), text);
  }
  const typed = async (line: string) => {
    const { code, out, err } = await zablab(line.split(' '), { directory: folder.path, columns: 400 });
    return { code, text: out + err };
  };
  return {
    typed,
    check: (words: string) => typed(`check --no-built-in ${words}`),
    read: (name: string) => readFileSync(join(folder.path, name), 'utf8'),
  };
}

const rollout = (next: string, release = '3.9.5', more = ''): string =>
  `zablab: 3\nensemble: { zooCfgFile: old.cfg, release: ${release} }\nsteps:\n  - { at: 0s, start: all }\n  - { at: 2s, roll: all, ${next} }\n${more}`;
const answer = (code: number, text: string) => ({ code, text: expect.stringContaining(text) as unknown });

const LOG4J = 'audit.enable=true\naudit.impl.class=org.apache.zookeeper.audit.Log4jAuditLogger';
const PROMETHEUS =
  'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';

it.each<[string, Files, number, string]>([
  ['TLS without a key store', { 'conf/zoo.cfg': cfg('sslQuorum=true') }, 3, 'notSimulated=sslQuorum'],
  [
    'forceSync=no in java.env',
    { 'conf/zoo.cfg': cfg(), 'conf/java.env': 'export SERVER_JVMFLAGS="-Xmx2g -Dzookeeper.forceSync=no"' },
    1,
    'conf/java.env:1',
  ],
  ['a myid that is not listed', { 'conf/zoo.cfg': cfg(), 'conf/myid': '4\n' }, 1, 'has the id 4'],
  ['a follower in each quorum', { 'conf/zoo.cfg': cfg('group.1=1:2:3\nweight.1=2') }, 1, 'loss of server 1'],
  [
    'a comment after a port',
    { 'conf/zoo.cfg': cfg(`${PROMETHEUS}\nmetricsProvider.httpPort=7000 # metrics`) },
    1,
    'metricsProvider.httpPort',
  ],
])('%s has one verdict', async (_, files, code, text) => {
  // The old file has the same lines: no key changes.
  const old = { 'old.cfg': files['conf/zoo.cfg'] ?? '', 'roll.yaml': rollout('zooCfgFile: conf/zoo.cfg') };
  const { typed, check } = commandsOn({ ...files, ...old });
  expect(await check('conf')).toEqual(answer(code, text));
  expect(await typed('diagnose --strict conf')).toEqual(answer(code, text));
  expect(await check('roll.yaml')).toEqual(answer(code, text));
});

it('"not known" is in each report, and its way to a verdict hides no failure', async () => {
  const { check, read } = commandsOn({
    'tls.cfg': cfg('sslQuorum=true'),
    'both.cfg': cfg('sslQuorum=true\nforceSync=no'),
    'old.cfg': cfg('sslQuorum=true'),
    'roll.yaml': rollout('zooCfgFile: tls.cfg', '3.9.5', 'notSimulated: [sslQuorum]'),
  });
  expect(await check('tls.cfg --json --junit j.xml --sarif s.sarif')).toEqual(answer(3, '"noVerdict"'));
  for (const report of ['j.xml', 's.sarif']) expect(read(report)).toContain('no verdict: with sslQuorum');
  expect((await check('tls.cfg --set notSimulated=sslQuorum')).code).toBe(0);
  expect((await check('both.cfg --set notSimulated=sslQuorum')).code).toBe(1);
  expect((await check('roll.yaml')).code).toBe(0);
});

it('check judges the files of three servers together', async () => {
  const weighed = (id: number, more = '') => ({
    [`zk${id}/zoo.cfg`]: cfg(`group.1=1:2:3\n${more}`),
    [`zk${id}/myid`]: `${id}\n`,
  });
  const { check, typed } = commandsOn({ ...weighed(1), ...weighed(2, 'weight.2=3'), ...weighed(3) });
  const split = answer(1, '{1, 3} is a quorum for server 1, and {2} for server 2');
  expect(await check('.')).toEqual(split);
  expect(await typed('diagnose --strict zk1/zoo.cfg zk2/zoo.cfg zk3/zoo.cfg')).toEqual(split);
});

it('check reads a Service with its StatefulSet', async () => {
  const { check } = commandsOn({
    'set.yaml': statefulSet({ policy: 'Parallel' }),
    'svc.yaml': service(false),
  });
  expect(await check('.')).toEqual(answer(1, 'the Service peers leads only to pods that are ready'));
});

it('an unknown image has no verdict in check, until the zoo.cfg of a server comes with it', async () => {
  const compose =
    'services:\n  zk:\n    image: example.org/zookeeper\n    volumes: [data:/data]\nvolumes: { data: }\n';
  const { check } = commandsOn({ 'compose.yaml': compose, 'zoo.cfg': 'dataDir=/data\nclientPort=2181\n' });
  expect(await check('compose.yaml')).toEqual(answer(3, 'pass the zoo.cfg of a running server'));
  expect((await check('compose.yaml zoo.cfg')).code).toBe(0);
});

it.each([
  ['3.8.0', '', 'zooCfgFile: new.cfg', 1],
  ['3.7.2', '', 'zooCfgFile: new.cfg', 0],
  ['3.7.2', LOG4J, 'release: 3.8.4', 1],
  ['3.8.0', '', `zooCfg: ${JSON.stringify(cfg(LOG4J))}`, 3],
])('Log4jAuditLogger in a roll of %s (%#)', async (release, old, next, code) => {
  const { check } = commandsOn({
    'old.cfg': cfg(old),
    'new.cfg': cfg(LOG4J),
    'roll.yaml': rollout(next, release),
  });
  expect((await check('roll.yaml')).code).toBe(code);
});

it('no word of a java.env is printed or stored', async () => {
  const script = [
    'JVMFLAGS="-Dzookeeper.ssl.keyStore.password=hush1 hush2 -hush3 -Dzookeeper.admin.serverPort=hush4"',
    'JVMFLAGS="$JVMFLAGS -javaagent:a.jar=hush5 -Dzookeeper.hush6=1"',
    'hush7 --token hush8',
  ];
  const { check, typed, read } = commandsOn({ 'zoo.cfg': cfg(), 'java.env': script.join('\n') });
  const answers = [
    await check('zoo.cfg --json'),
    await typed('diagnose zoo.cfg java.env --strict --out s.yaml'),
  ];
  expect(answers).toEqual([answer(3, 'java.env:3'), answer(3, 'java.env:3')]);
  expect(JSON.stringify(answers) + read('s.yaml')).not.toContain('hush');
});
