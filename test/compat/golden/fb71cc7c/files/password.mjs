export default async function (client) {
  const zk = await client.connect();
  await zk.addAuth('digest', 'alice:example');
  await zk.create('/a', 'one');
  await zk.getData('/a');
}
