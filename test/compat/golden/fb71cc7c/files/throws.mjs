export default async function (client) {
  const zk = await client.connect();
  await zk.create('/a');
  throw new Error('the work is not done');
}
