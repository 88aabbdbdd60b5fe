// Adds one job to a queue. With the argument "fixed", it survives a lost reply.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { promisify } from 'node:util';
import zookeeper from 'node-zookeeper-client';

// This client sends a request again after a connection loss.
const client = zookeeper.createClient(process.env.ZOOKEEPER, { retries: 5 });
client.once('expired', () => {
  throw new Error('SESSION_EXPIRED');
});
client.connect();
await once(client, 'connected');
const [create, getChildren] = [client.create, client.getChildren].map((call) => promisify(call.bind(client)));
const ensure = (path) => create(path).catch((error) => assert.equal(error.name, 'NODE_EXISTS', error));

await ensure('/jobs');
// A name of its own makes the write idempotent.
if (process.argv[2] === 'fixed') await ensure('/jobs/job-42');
else await create('/jobs/job-', zookeeper.CreateMode.PERSISTENT_SEQUENTIAL);

const jobs = await getChildren('/jobs');
assert.equal(jobs.length, 1, `the queue has ${jobs.length} jobs`);
client.close();
