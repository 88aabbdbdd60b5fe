// Clients add their names to a list at the same time. No name may be lost.
export default async function (client) {
  const names = ['a', 'b', 'c'];
  await Promise.all(names.map((name) => join(client, name)));
  const zk = await client.connect({ timeout: 30_000 });
  const members = await patiently(zk, async () => {
    await zk.sync('/members');
    return (await zk.getData('/members')).data;
  });
  for (const name of names)
    if (!members.includes(name)) throw new Error(`${name} is missing in "${members}"`);
}

async function join(client, name) {
  const zk = await client.connect({ timeout: 30_000 });
  await patiently(zk, () => zk.create('/members'));
  await patiently(zk, async () => {
    const { data, stat } = await zk.getData('/members');
    // The version is what makes this safe: ZooKeeper refuses the write if another client was faster.
    if (!data?.includes(name)) await zk.setData('/members', `${data ?? ''}${name}`, stat.version);
  });
}

/** Repeats a request that may be done twice. */
async function patiently(zk, request) {
  for (;;) {
    try {
      return await request();
    } catch (error) {
      if (error.code === 'NODEEXISTS') return null;
      if (!['BADVERSION', 'CONNECTIONLOSS'].includes(error.code)) throw error;
      await zk.sleep(100);
    }
  }
}
