/** What the files of an ensemble show without a run: quorums, values, the files beside `zoo.cfg`, and probes. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ensemblesAmong } from '../../../apps/diagnose/configuration/ensembles.ts';
import { judgeConfiguration } from '../../../apps/diagnose/configuration/judgeConfiguration.ts';
import { quorumOf } from '../../../apps/diagnose/configuration/quorums.ts';
import { readConfiguration } from '../../../apps/diagnose/configuration/readConfiguration.ts';
import { type Beside, linesOf } from '../../../apps/diagnose/configuration/sourced.ts';
import { containsQuorum } from '../../../model/configuration/quorum.ts';
import { propertyNames, readerOf } from '../../../model/configuration/zooCfg/propertyNames.ts';
import { judgeValue, kindOfKey } from '../../../scenarios/story/resolve/keyValues.ts';
import { cfg, service, STATUS, statefulSet } from './configurations.ts';

type Files = Readonly<Record<string, string>>;

const textsOf = (files: Files) => Object.entries(files).map(([name, text]) => ({ name, text }));
const among =
  (files: Files): Beside =>
  (_, path) =>
    textsOf(files).find(({ name }) => name === path) ?? null;

function found(files: Files, beside: Files = {}): readonly string[] {
  const { notices } = judgeConfiguration(null, readConfiguration(textsOf(files), among(beside)));
  return notices
    .filter(({ kind }) => kind !== 'note' && kind !== 'way')
    .map(({ kind, id }) => `${kind} ${id}`);
}

const ALL = 'group.1=1:2:3:4:5';

it.each([
  ['', `${ALL}\n${[1, 2, 3, 4, 5].map((id) => `weight.${id}=7`).join('\n')}`, []],
  ['', [1, 2, 3, 4, 5].map((id) => `group.${9 - id}=${id}`).join('\n'), []],
  ['', `${ALL}\nweight.1=11\nweight.2=10\nweight.3=10\nweight.4=10\nweight.5=10`, []],
  ['', `${ALL}\nweight.1=2`, ['risk listsDiffer']],
  ['', `${ALL}\nweight.1=3`, ['hazard listsDiffer']],
  ['group.1=1:2:3\ngroup.2=4\ngroup.3=5', 'group.1=1\ngroup.2=2\ngroup.3=3:4:5', ['hazard listsDiffer']],
])('the quorums of five servers with %j and with %j: %j', (one, other, notices) => {
  expect(found({ 'zk1.cfg': cfg(one, 5), 'zk2.cfg': cfg(other, 5) })).toEqual(notices);
});

it('two lists differ, and can split, exactly when a trial of all sets of servers says so', async () => {
  const ids = [1, 2, 3, 4, 5];
  const sets = Array.from({ length: 32 }, (_, bits) => ids.filter((id) => (bits >> (id - 1)) & 1));
  const member = fc.record({ group: fc.constantFrom(1, 1, 1, 2, 3), weight: fc.integer({ min: 1, max: 3 }) });
  const file = fc.array(member, { minLength: 5, maxLength: 5 }).map((members) => {
    const groups = [...Map.groupBy(ids, (id) => members[id - 1]?.group)];
    const weights = members.map(({ weight }, at) => `weight.${at + 1}=${weight}`);
    return cfg(
      [...groups.map(([group, own]) => `group.${group}=${own.join(':')}`), ...weights].join('\n'),
      5,
    );
  });
  const accepts = (text: string, set: readonly number[]) =>
    containsQuorum(quorumOf(linesOf({ name: '', text })), set);
  await fc.assert(
    fc.property(file, file, (one, other) => {
      const splits = sets.some(
        (set) =>
          accepts(one, set) &&
          accepts(
            other,
            ids.filter((id) => !set.includes(id)),
          ),
      );
      const differs = sets.some((set) => accepts(one, set) !== accepts(other, set));
      const kinds = found({ 'zk1.cfg': one, 'zk2.cfg': other }).filter((name) =>
        name.endsWith('listsDiffer'),
      );
      expect(kinds).toEqual(splits ? ['hazard listsDiffer'] : differs ? ['risk listsDiffer'] : []);
    }),
    { numRuns: 25 },
  );
});

it.each([
  [6, 'group.1=1:2:3\ngroup.2=4:5:6\nweight.1=2', true],
  [6, 'group.1=1:2:3\ngroup.2=4:5:6', false],
  [3, 'group.1=1:2:3\nweight.2=0', true],
  [4, 'group.1=1:2:3\ngroup.2=4', true],
  [4, 'group.1=1:2:3:4\nweight.4=0', false],
  [2, '', false],
])('%i servers with %j need one of them: %s', (servers, lines, isNeeded) => {
  expect(found({ 'zoo.cfg': cfg(lines, servers) })).toEqual(isNeeded ? ['hazard neededServers'] : []);
});

const OWN = 'org.apache.zookeeper';
const ON = {
  'audit.enable': 'true',
  'metricsProvider.className': `${OWN}.metrics.prometheus.PrometheusMetricsProvider`,
};

it.each([
  ['audit.impl.class', `${OWN}.audit.Log4jAuditLogger`, '3.7.2', 'accepted'],
  ['audit.impl.class', `${OWN}.audit.Log4jAuditLogger`, '3.8.0', 'refused'],
  ['audit.impl.class', `${OWN}.audit.Slf4jAuditLogger`, '3.6.4', 'refused'],
  ['audit.impl.class', `${OWN}.audit.Slf4jAuditLogger`, '3.5.9', 'accepted'],
  ['audit.impl.class', 'com.example.Audit', '3.9.5', 'open'],
  ['serverCnxnFactory', `${OWN}.metrics.impl.NullMetricsProvider`, '3.9.5', 'refused'],
  ['metricsProvider.httpPort', '7000 # metrics', '3.9.5', 'refused'],
  ['metricsProvider.httpPort', '70000', '3.9.5', 'refused'],
  ['metricsProvider.httpPort', '$PORT', '3.9.5', 'open'],
  ['pathStats.sampleRate', '10%', '3.8.0', 'refused'],
  ['messageTracker.BufferSize', '0', '3.8.0', 'open'],
  ['admin.enableServer', 'no', '3.9.5', 'open'],
  ['4lw.commands.whitelist', 'ruok, srvr,mntr', '3.9.5', 'accepted'],
  ['4lw.commands.whitelist', 'ruok srvr', '3.9.5', 'open'],
  ['enforce.auth.enabled', 'true', '3.9.5', 'open'],
])('%s=%s in %s is %s', (key, value, release, verdict) => {
  expect(judgeValue(key, new Map(Object.entries({ ...ON, [key]: value })), release)).toBe(verdict);
});

it('a server whose only client port needs TLS is not known to serve', () => {
  const text = cfg(`serverCnxnFactory=${OWN}.server.NettyServerCnxnFactory\nsecureClientPort=2281`);
  expect(found({ 'zoo.cfg': text })).toEqual([]);
  expect(found({ 'zoo.cfg': text.replace('clientPort=2181', '') })).toEqual(['unsimulated secureOnly']);
});

it('each property that the model does not follow has a kind of value', () => {
  expect(propertyNames.filter((key) => readerOf(key) !== 'model' && kindOfKey(key) === undefined)).toEqual(
    [],
  );
});

it.each([
  [
    '#!/bin/sh\nHEAP=2g\nJVMFLAGS="$JVMFLAGS -Xms$HEAP -Xmx$HEAP -XX:+UseG1GC -Dlog=$ZOO_LOG_DIR/a"',
    [],
    false,
  ],
  ['# SERVER_JVMFLAGS=-Dzookeeper.forceSync=no\nCLIENT_JVMFLAGS=-Dzookeeper.forceSync=no', [], false],
  ['SYNC=no\nSERVER_JVMFLAGS=-Dzookeeper.forceSync=$SYNC', [], true],
  ['JVMFLAGS=-Dzookeeper.forceSync=no\nJVMFLAGS=-Xmx1g', [], false],
  ['JVMFLAGS=-Dzookeeper.forceSync=$SYNC', ['unsimulated javaNotJudged'], false],
  ['JVMFLAGS="$(cat /etc/flags)"', ['unsimulated javaNotJudged'], false],
  ['JVMFLAGS=-XX:+UseConcMarkSweepGC', ['unsimulated javaNotJudged'], false],
  ['. /etc/default/zookeeper', ['doubt javaScript'], false],
  ['JAVA_OPTS=-Dzookeeper.forceSync=no', ['doubt javaScript'], false],
  ['JVMFLAGS=-Xms2g', ['failure heapOrder'], false],
  ['JVMFLAGS=-Dzookeeper.serverCnxnFactory=netty', ['failure valueNotTaken'], false],
])('a java.env with %j', (script, notices, skipsSync) => {
  const [files, beside] = [{ 'zoo.cfg': cfg() }, { 'java.env': script }];
  const { ensemble } = readConfiguration(textsOf(files), among(beside));
  expect([found(files, beside), String(ensemble?.zooCfg).includes('forceSync=no')]).toEqual([
    notices,
    skipsSync,
  ]);
});

const DYNAMIC =
  'initLimit=10\nsyncLimit=2\ndataDir=/data\nstandaloneEnabled=false\ndynamicConfigFile=/conf/list\n';

it.each([
  [cfg(), '2\n', []],
  [cfg(), '2 \n', ['failure myidNotANumber']],
  [cfg(), '{{ id }}', ['doubt myidTemplate']],
  [DYNAMIC, '2\n', ['failure idNotListed']],
  [cfg('', 0), '2\n', []],
])('a myid beside a zoo.cfg (%#)', (text, myid, notices) => {
  expect(found({ 'zoo.cfg': text }, { myid, list: 'server.1=zk:2888:3888;2181' })).toEqual(notices);
});

const asking = (line: string, key = 'readinessProbe'): string =>
  `${key}: { exec: { command: [sh, -c, '${line}'] } }`;
const SCRIPTS =
  'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: s }\ndata: { healthcheck.sh: zkServer.sh status }\n';

it.each([
  ['OrderedReady', STATUS, true, ['failure orderedDeadlock']],
  ['', STATUS, true, ['failure orderedDeadlock']],
  [
    '',
    asking('echo mntr | nc localhost 2181 | grep zk_server_state', 'startupProbe'),
    true,
    ['failure orderedDeadlock'],
  ],
  ['', asking('echo ruok | nc localhost 2181 && zkCli.sh ls /'), true, ['failure orderedDeadlock']],
  ['', asking('/scripts/healthcheck.sh'), true, ['failure orderedDeadlock']],
  ['', 'readinessProbe: { tcpSocket: { port: 2888 } }', true, ['failure orderedDeadlock']],
  ['Parallel', STATUS, false, ['failure unreadyDeadlock']],
  ['Parallel', STATUS, true, []],
  ['', asking('echo ruok | nc localhost 2181'), false, []],
  ['', asking('zkServer.sh status || true'), true, ['unsimulated unknownKeys']],
  ['', asking('zkServer.sh status', 'livenessProbe'), true, ['unsimulated unknownKeys']],
])('a StatefulSet with the policy %j and %s', (policy, probe, publishesUnready, notices) => {
  const text = [service(publishesUnready), SCRIPTS, statefulSet({ policy, probe })].join('---\n');
  expect(found({ 'zk.yaml': text })).toEqual(notices);
});

it.each([
  ['ruok, mntr', []],
  ['mntr', ['failure refusedProbe']],
])('a probe that waits for imok, with the whitelist %s', (whitelist, notices) => {
  const pods = statefulSet({ probe: asking('echo ruok | nc localhost 2181 | grep imok') });
  expect(found({ 'zk.yaml': pods.replace('ruok, mntr', whitelist) })).toEqual(notices);
});

it('a release before 3.4, and a patch of Kustomize, are not known', () => {
  expect(found({ 'zk.yaml': statefulSet({ probe: '', image: 'zookeeper:3.3.6' }) })).toContain(
    'unsimulated oldRelease',
  );
  const beside = { 'kustomization.yaml': 'resources: [zk.yaml]\npatches: [{ path: one.yaml }]' };
  expect(found({ 'zk.yaml': statefulSet({ probe: '' }) }, beside)).toEqual(['unsimulated kustomized']);
});

it.each([
  [{ zk1: 1, zk2: 2, zk3: 2 }, 1],
  [{ zk1: 1, zk2: 1, zk3: 1 }, 1],
  [{ old: 1, new: 1 }, 2],
  [{ 'old/a': 1, 'old/b': 2, 'old/c': 3, 'new/a': 1, 'new/b': 2, 'new/c': 3 }, 2],
])('the folders and ids %j are %i ensembles', (ids: Record<string, number>, count) => {
  const files = Object.keys(ids).map((folder) => ({ name: `${folder}/zoo.cfg`, text: cfg() }));
  const beside: Beside = (file, name) =>
    name === 'myid' ? { name, text: `${ids[file.replace('/zoo.cfg', '')]}\n` } : null;
  expect(ensemblesAmong(files, beside)).toHaveLength(count);
});

it('files belong together only if they are of different servers of one ensemble', () => {
  const other = cfg().replaceAll('example', 'test');
  const files = {
    'old.cfg': cfg(),
    'new.cfg': cfg(),
    'zk1.cfg': cfg(),
    'zk2.cfg': cfg(),
    'test3.cfg': other,
  };
  const groups = ensemblesAmong(textsOf(files), () => null).map((group) =>
    group.map(({ name }) => name).join(),
  );
  expect(groups).toEqual(['old.cfg', 'new.cfg', 'zk1.cfg,zk2.cfg', 'test3.cfg']);
});
