/** Real servers of 3.8.0 that were broken in many ways: the answer from their whole logs, and from what is left when lines are removed. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { reportOf } from '../../../../apps/diagnose/logs/report.ts';
import { isFull, oneIn } from '../../../support/amount.ts';
import { namesIn, textOf } from './corpus.ts';
import { type Logs, logsOf, timelineFrom } from './reading.ts';
import { anyRemainder, remainderOf, type Truth, untruthsIn } from './untruths.ts';

const headlines: Readonly<Record<string, RegExp>> = {
  'accepted-epoch-too-high': /Server 1: it cannot join: it has accepted a later epoch/,
  'admin-port-in-use': /exited: its AdminServer/,
  'client-ahead-after-wipe': /^Data are lost: .* started without any/,
  'client-port-in-use': /exited: port 22181 is taken/,
  'client-sasl-wrong-password': /a client fails to authenticate/,
  'config-bad-number': /exited: its configuration is not valid$/,
  'config-bad-server-line': /exited: a line server.N is not valid$/,
  'config-file-missing': /exited: it does not find its configuration file$/,
  'config-no-datadir': /exited: its configuration is not valid$/,
  'config-no-initlimit': /exited: its configuration is not valid$/,
  'current-epoch-garbage': /Server 1 exited: its epoch files/,
  'current-epoch-too-low': /Server 1 exited: its epoch files/,
  'datadir-is-file': /exited: it cannot use a file or directory/,
  'datadir-removed': /exited: a file or directory that it needs is gone/,
  'datadir-unwritable': /exited: it cannot use a file or directory/,
  'disk-full-follower': /Server 1: its disk is full/,
  'disk-full-leader': /^1 outage.*its disk is full/,
  'disk-full-standalone': /exited: its disk is full/,
  'emptied-follower-harmless': /Server 1 came back with an empty/,
  'emptied-follower-loses-writes':
    /^Data are lost: server 2 started empty and helped to elect 1.* 22 transactions/,
  'file-size-limit': /exited: its disk or file system refuses/,
  'file-size-limit-follower': /Server 1: its disk or file system refuses/,
  'file-size-limit-leader': /^1 outage.*its disk or file system refuses/,
  'healthy-ensemble': /^Healthy: no outage/,
  'healthy-idle-follower': /^Healthy: no outage/,
  'healthy-observer-autopurge': /^Healthy: no outage/,
  'healthy-standalone': /^Healthy: the server serves/,
  'http-on-client-port': /is not ZooKeeper's protocol/,
  'jaas-file-missing': /exited: it cannot log in with its JAAS/,
  'logs-without-snapshot': /exited: it has transaction logs and no snapshot/,
  'max-client-cnxns': /is at maxClientCnxns/,
  'member-runs-standalone': /Server 3 runs standalone beside an ensemble/,
  'myid-missing': /exited: its file myid is missing/,
  'myid-not-in-list': /Server 7 exited: its myid is not in its list/,
  'myid-not-number': /exited: .*an id is not a number$/,
  'out-of-memory': /exited: it is out of memory/,
  'plain-on-tls-port': /one side of a connection uses TLS/,
  'quorum-port-in-use': /Server 3: it is elected, and cannot bind its quorum port/,
  'quorum-sasl-mismatch': /do not authenticate each other/,
  'quorum-tls-expired': /a certificate is refused/,
  'quorum-tls-missing-keystore': /Server 3: it cannot load its key store/,
  'quorum-tls-one-side': /one side of a connection uses TLS/,
  'quorum-tls-untrusted': /a certificate is refused/,
  'quorum-tls-wrong-hostname': /does not name that peer's host/,
  'quota-hard': /a quota is exceeded/,
  'quota-soft': /a quota is exceeded/,
  'read-only-mode': /^1 outage/,
  'reconfig-add-server': /^Healthy/,
  'reconfig-disabled': /a reconfig was refused/,
  'reconfig-remove-follower': /^Not known: server 3 has lost a follower/,
  'reconfig-remove-leader': /^1 outage: no write could succeed for 0\.2 s$/,
  'request-too-large': /larger than jute.maxbuffer/,
  'rolling-restart': /^1 outage: no write could succeed for 0\.4 s$/,
  'server-lists-differ': /^Not known: server 4 follows, and is not a member/,
  'snapshot-in-log-dir': /exited: its snapshots or transaction logs are in the wrong directory/,
  'snapshot-truncated': /it cannot read a snapshot/,
  'snapshot-write-fails': /exited: its disk is full/,
  'tls-on-plain-port': /is not ZooKeeper's protocol/,
  'too-many-open-files': /too many open files/,
  'txnlog-crc': /exited: a snapshot or a transaction log is damaged/,
  'txnlog-empty-last': /exited: a transaction log or snapshot is empty/,
  'txnlog-unreasonable-length': /exited: a record is larger than jute.maxbuffer/,
  'wrong-quorum-port': /Server 3 elects 2, and cannot connect to its quorum port/,
};

const truthIn = (folder: string, name: string) => JSON.parse(textOf(`${folder}/${name}/truth.json`)) as Truth;

it('each recording has a headline here', () => {
  expect(namesIn('broken').sort()).toEqual(Object.keys(headlines).sort());
});

it.each(oneIn(2, Object.entries(headlines)))('%s', (name, headline) => {
  const [truth, logs] = [truthIn('broken', name), logsOf(name, 'broken')];
  const timeline = timelineFrom(logs);
  const { verdict, exits, answer, advice } = reportOf(timeline);
  expect(verdict.en).toMatch(headline);
  expect(timeline.reigns.map(({ id, epoch }) => ({ id, epoch }))).toEqual(truth.leaders);
  expect(exits).toHaveLength(truth.exited?.length ?? 0);
  expect(advice.length > 0 || answer === 'healthy' || name === 'reconfig-remove-leader').toBe(true);
  expect(untruthsIn(logs, logs, truth)).toEqual([]);
});

describe.each([
  ['broken', namesIn('broken')],
  // The clocks of that one differ by hours, so its times are not those of its truth.
  ['incidents', namesIn('incidents').filter((name) => name !== 'partial-partition')],
])('with lines removed from the logs in %s', (folder, names) => {
  it('the answer may become "not known", and never wrong', async () => {
    const anyCase = fc
      .constantFrom(...names)
      .chain((name) => fc.tuple(fc.constant(name), anyRemainder(logsOf(name, folder))));
    await fc.assert(
      fc.property(anyCase, ([name, left]: [string, () => Logs]) => {
        expect(untruthsIn(left(), logsOf(name, folder), truthIn(folder, name))).toEqual([]);
      }),
      { numRuns: isFull ? 4_000 : 15 },
    );
  });
});

it('nor with the cuts that once made it wrong', () => {
  const lines = readFileSync(new URL('cuts.ndjson', import.meta.url), 'utf8')
    .trim()
    .split('\n');
  for (const line of oneIn(5, lines)) {
    const [folder, name, cuts] = JSON.parse(line) as [string, string, []];
    const logs = logsOf(name, folder);
    expect(untruthsIn(remainderOf(logs, cuts), logs, truthIn(folder, name)), line).toEqual([]);
  }
});
