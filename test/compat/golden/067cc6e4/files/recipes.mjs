// Two clients take turns with a lock, and a third prints what its watches report.
import { acquireLock, ensure } from 'zablab/recipes';

export default async function (client) {
  const watcher = await client.connect({ timeout: 20_000 });
  await ensure(watcher, '/lock');
  await watcher.transaction().create('/app').create('/app/config', 'a').commit();
  await watcher.addWatch('/lock', { recursive: true });
  await watcher.getData('/app/config', true);
  await watcher.exists('/app/end', true);
  await watcher.getChildren('/app', true);
  const work = async (id) => {
    const zk = await client.connect({ timeout: 20_000 });
    const lock = await acquireLock(zk, '/lock', id);
    client.log(id, lock.token);
    await zk.sleep(2000);
    await lock.release();
    await zk.close();
  };
  await Promise.all(['a', 'b'].map(work));
  const app = await client.connect({ root: '/app' });
  await app.setData('/config', 'b', 0);
  await app.create('/end');
  for (let event; event?.path !== '/app'; ) {
    event = await watcher.nextEvent();
    client.log(event.type, event.path);
  }
}
