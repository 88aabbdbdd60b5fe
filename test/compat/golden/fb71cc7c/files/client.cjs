// For `fuzz --exec`. "once" lets a connection loss through, "again" repeats its create.
const zookeeper = require('node-zookeeper-client');

const mode = process.argv[2];
const client = zookeeper.createClient(process.env.ZOOKEEPER, { spinDelay: 20 });
const flags = mode === 'again' ? zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL : zookeeper.CreateMode.PERSISTENT;
const create = () =>
  client.create('/job', flags, (error) => {
    if (error?.name === 'CONNECTION_LOSS' && mode !== 'once') return setTimeout(create, 20);
    if (error && error.name !== 'NODE_EXISTS') throw error;
    client.close();
  });
client.once('connected', create);
client.connect();
