import type { Client } from 'zablab/recipes';

let holders = 0;

async function worker(client: Client, name: string) {
  const zk = await client.connect();
  while (true) {
    try {
      await zk.create('/lock', name, { ephemeral: true });
      break;
    } catch (error) {
      if (error.code !== 'NODEEXISTS') throw error;
    }
    if (await zk.exists('/lock', true)) await zk.nextEvent();
  }
  if (++holders > 1) throw new Error('two clients have the lock');
  await zk.sleep(1000);
  holders--;
  await zk.delete('/lock');
}

export default async function (client: Client) {
  await Promise.all(['a', 'b', 'c'].map((name) => worker(client, name)));
}
