/** The built-in stories, and those of open bugs, on Debian's ZooKeeper 3.8.0. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { stories } from '../../../../../scenarios/story/builtIn/stories.ts';
import { repository } from '../../../../cli/terminal.ts';
import { isFull } from '../../../../support/amount.ts';
import { played } from './played.ts';

const ofOpenBugs = readdirSync(join(repository, 'scenarios/stories/openBugs')).map((file) =>
  file.replace('.yaml', ''),
);

/** All others agree. */
const answers: Readonly<Record<string, RegExp>> = {
  'half-is-a-quorum': /^differs .* the leader to which server \d connects/,
  'recovery-by-clock': /^cannot run on real servers: .*later round/,
  'rolling-upgrade': /^cannot run on real servers: .*different releases/,
  'ack-overtakes-newleader': /^cannot run on real servers: .*different releases/,
  'zxid-rollover': /^cannot run on real servers: .*counter of an epoch/,
  'read-only-mode': /^cannot run on real servers: .*read-only mode/,
  'lost-log': /^cannot run on real servers: .*a part of a disk/,
  'lost-snapshots': /^cannot run on real servers: .*a part of a disk/,
  'restored-backup': /^cannot run on real servers: .*restores one/,
  'lying-disk': /^cannot run on real servers: .*one that lies/,
  'hung-leader': /^cannot run on real servers: .*thread hang/,
  'hung-follower': /^cannot run on real servers: .*thread hang/,
  'same-myid': /^cannot run on real servers: .*wrong id or address/,
  'own-name-unresolved': /^cannot run on real servers: .*wrong id or address/,
  'own-name-loopback': /^cannot run on real servers: .*wrong id or address/,
  'own-address-foreign': /^cannot run on real servers: .*wrong id or address/,
  'epoch-files-lost': /^cannot run on real servers: .*a part of a disk/,
  'one-server-restored': /^cannot run on real servers: .*restores one/,
  'child-lost-in-replay': /^cannot run on real servers: .*snapCount/,
  'config-write-may-fail': /^cannot run on real servers: .*another address/,
  // Each needs one order of two threads that the player cannot hold. Their bugs have a second story, which does not.
  // The pause of the first catches the thread that reads from 3 in a commit. So that read does not time out, and 5 leads one tick longer.
  'epoch-by-old-quorum':
    /^agrees|a race in server 5|^differs at 1.515 s in the connection of server 5 with a client/,
  'zookeeper-4882': /^agrees|a race in server 1/,
};

/** Those of bugs as docs/reference/open-bugs.md has them, then those of faults. */
const harms: Readonly<Record<string, RegExp>> = {
  'ack-outlives-log-by-network': /^On ZooKeeper 3.8.0, \/x = 1 was answered and is gone$/,
  'restart-forgets-pending': /server 3 committed 1.6 after server 2 had become the leader of epoch 2/,
  'snap-keeps-log': /\/ghost is absent on server 1/,
  'joiner-ahead-blocks': /no write could succeed for another 30s/,
  'zookeeper-4409': /\/c = 1 was answered and is gone on server 1/,
  'zookeeper-2332': /server 1 has exited with code 1/,
  'trunc-of-committed': /\/x = 1 was answered and is gone/,
  'observer-loses-write': /\/x = 1 was answered and is gone/,
  'returned-session-writes': /\/x = new was answered and is gone: clients read "old"/,
  'proposal-replaces-config': /servers 5 and 2 both led epoch 2/,
  'zookeeper-2099': /\/b = 1 was answered and is gone on server 4/,
  'zookeeper-1549': /\/ghost is absent on server 1/,
  'old-quorum-still-needed': /no write could succeed/,
  'full-disk-leaves-gap': /\/y = 1 was answered and is gone on server 1/,
  'client-ahead': /\/x = .* was answered and is gone/,
  'force-sync-off': /\/b = 1 was answered and is gone/,
  'different-server-lists': /servers 2 and 5 both led epoch 1/,
  'full-disk': /server 3 has exited with code 10/,
  'wiped-server-votes': /\/x = 1 was answered and is gone/,
  'alone-by-mistake': /servers 1 and 3 both led epoch 1/,
  'quorum-lost-for-good': /\/x = 1 was answered and is gone/,
  'grow-by-restarts': /\/x = 1 was answered and is gone/,
  'gap-in-log': /\/y = 1 was answered and is gone on server 1/,
};

it('agree, and real servers show their harms', async () => {
  const brief = [
    'standalone',
    'resync-trunc',
    'two-holders',
    'half-is-a-quorum',
    ...Object.keys(harms).slice(0, 5),
  ];
  const all = [...stories.map(({ name }) => name), ...ofOpenBugs, ...Object.keys(harms)];
  const found = await played([...new Set(isFull ? all : brief)]);
  const wrong = found.stories.flatMap(({ story, text, harms: [first] }) => {
    if (!(answers[story] ?? /^agrees/).test(text)) return `${story}: ${text}`;
    const isSound = !ofOpenBugs.includes(story) && !['ack-outlives-log', 'scale-down-and-up'].includes(story);
    return (harms[story]?.test(first?.text ?? '') ?? (!isSound || first === undefined))
      ? []
      : `${story}: ${first?.text}`;
  });
  expect(wrong).toEqual([]);
}, 3_600_000);

it.each([
  ['resync-diff --release 3.9.5', 'differs'],
  // A race of the log writer comes before its difference, but no order of threads explains it.
  ['zookeeper-4409 --release 3.9.5', 'differs'],
  ['ack-outlives-log-by-network --bugs fixed --set variants=', 'differs'],
  // It touches no rule that has changed.
  ['one-write --release 3.9.5 --bugs fixed', 'agrees'],
])('with another model, %s %s', async (line, answer) => {
  const {
    code,
    stories: [found],
  } = await played(line.split(' '));
  expect([found?.answer, code]).toEqual([answer, { agrees: 0, differs: 1, unplayed: 3 }[answer]]);
});

it('a packet that differs has the server at its other end', async () => {
  const { code, stories: found } = await played('snap-keeps-log --bugs fixed --set variants='.split(' '));
  expect([found[0]?.answer, code]).toEqual(['differs', 1]);
  expect(found[0]?.difference).toMatchObject({ about: 'packet', server: 3, peer: 4 });
});
