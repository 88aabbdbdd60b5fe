import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';

function fuzz(command) {
  return spawnSync(`zablab fuzz --exec "${command}" --workers 4`, { shell: true, encoding: 'utf8' });
}

test('a job with a name of its own is added once', () => {
  const { status, stdout } = fuzz('node enqueue.js fixed');
  assert.equal(status, 0, stdout);
});

test('canary: a sequential job is added twice', () => {
  assert.match(fuzz('node enqueue.js').stdout, /the queue has 2 jobs/);
});
