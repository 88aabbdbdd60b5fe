/** An ensemble that serves for days forgets old transactions. It must do what one does that has them all. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openOutput } from '../../cli/files/files.ts';
import { Recorder } from '../../cli/live/serve/recorder.ts';
import { servingStory } from '../../clients/host/servingStory.ts';
import { connectRequestFrame, NEW_SESSION, requestFrame } from '../../model/index.ts';
import { resolveScenario, runScenario } from '../../api/index.ts';
import { readRecorded } from '../../clients/host/readRecorded.ts';
import { LiveEnsemble } from '../../clients/host/liveEnsemble.ts';
import { Host } from '../../clients/host/host.ts';
import { Judge } from '../../clients/host/judge.ts';
import { doVerb } from '../../apps/serve/doVerb.ts';
import { anyone } from '../apps/serve/testClient.ts';

it('continues as if it had forgotten nothing, also where servers come back late', () => {
  const folder = mkdtempSync(join(tmpdir(), 'zablab-'));
  const recorder = new Recorder(
    openOutput(join(folder, 'long.ndjson'), '--record', { directory: '.' }, 'append'),
    () => {},
  );
  const serving = servingStory({});
  const story = { ...serving, ensemble: { servers: 3, snapCount: 10 } };
  recorder.begin(story, 0);
  recorder.keep();
  const ensemble = new LiveEnsemble(story, (input, place) => recorder.add(input, place), {
    transactionsKept: 20,
  });
  ensemble.awaitService();
  const give = (bytes: Uint8Array): void => {
    ensemble.give({ kind: 'bytes', connection: 1, server: 1, bytes });
    ensemble.settle();
    ensemble.takeHeard();
    ensemble.advance(ensemble.nowUs + 1_000);
  };
  const asked = { lastZxidSeen: 0, timeoutMs: 40_000, session: NEW_SESSION, password: '\0'.repeat(16) };
  give(connectRequestFrame({ ...asked, readOnly: false }));
  let xid = 0;
  const write = (count: number): void => {
    for (let n = 0; n < count; n++) {
      const path = `/${++xid}`;
      give(requestFrame(xid, { type: 'create', path, data: null, acl: anyone, flags: 0 }));
    }
  };
  write(90);
  for (const verb of ['kill 2', 'powerOff 2']) {
    ensemble.give({ kind: 'do', text: verb });
    write(60);
    ensemble.give({ kind: 'do', text: 'start 2' });
    ensemble.awaitService();
    write(5);
  }
  const server = ensemble.serverAt(1);
  expect(server?.log.at(0)).toBeUndefined();
  recorder.end(ensemble.summary());
  recorder.close();
  const { end, story: recorded } = readRecorded(readFileSync(join(folder, 'long.ndjson'), 'utf8'));
  const { digest, events } = runScenario(resolveScenario(recorded));
  expect({ digest, events }).toEqual({ digest: end?.digest, events: end?.events });
  rmSync(folder, { recursive: true });
});

/** How many objects can be reached from one. */
function objectsIn(root: object): number {
  const found = new Set([root]);
  for (const object of found)
    for (const value of object instanceof Map ? object.values() : Object.values(object))
      if (typeof value === 'object' && value !== null) found.add(value as object);
  return found.size;
}

it('does not grow with the number of writes, also while a server is down', () => {
  const story = { ...servingStory({}), ensemble: { servers: 3, snapCount: 200 } };
  const host = new Host(story, { judge: new Judge({ transactionsKept: 200 }) }).start();
  for (const verb of ['kill 1', 'create /a']) doVerb(verb, host);
  const objectsAfter = (writes: number): number => {
    for (let count = 0; count < writes; count++) doVerb(count % 50 === 0 ? 'tick 100ms' : 'set /a=1', host);
    return objectsIn(host);
  };
  // The first transactions stay for the server that is down, and the reference server keeps up to 4,000 states.
  const before = objectsAfter(4_500);
  expect(objectsAfter(4_080) - before).toBeLessThan(4_000);
  expect(doVerb('verdict', host)).toBe('ok passed');
});
