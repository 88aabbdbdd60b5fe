/** What each known error or warning means, and what to do. */
import { releasesFixing } from '../../../../model/bugs/affected.ts';
import type { AlarmName } from './known.ts';

export type AlarmTexts = Readonly<Record<AlarmName, readonly [meaning: string, advice: string]>>;

export const english: AlarmTexts = {
  diskFull: [
    'its disk is full',
    'Free space, and turn on purging (autopurge.purgeInterval). Do not delete the newest snapshots or logs by hand',
  ],
  diskFails: [
    'its disk or file system refuses reads or writes',
    'Check the volume, the limits of the process and the kernel log of that machine',
  ],
  threadsForbidden: [
    'Java is not allowed to start a thread',
    'That is rarely a lack of memory. In a container, update Docker and its seccomp profile; otherwise raise the limit of processes',
  ],
  noThreads: [
    'it cannot start another thread',
    'Raise the limit of processes (ulimit -u, or the pids limit of the container), or give it more memory',
  ],
  nativeMemory: [
    'its machine or container has too little memory for Java',
    'Lower -Xmx, or give the machine or the container more memory',
  ],
  noMemory: [
    'it is out of memory',
    'All znodes and watches must fit into the heap: compare -Xmx with the size of the snapshots and the memory of the machine',
  ],
  killed: [
    'it was killed (SIGKILL)',
    'Look for the OOM killer in the kernel log, a memory limit near -Xmx, or a liveness probe',
  ],
  crashed: [
    'Java has crashed',
    'Read its file hs_err_pid*.log, and check for a full disk, faulty memory, or an image for another processor',
  ],
  noFiles: [
    'it has too many open files',
    'Raise the limit of open files (ulimit -n), and look for a client that leaks connections',
  ],
  noAccess: [
    'it cannot use a file or directory',
    'Check that the user of the server may write the path in that line, and that dataDir and dataLogDir are directories of that user (in Kubernetes: fsGroup)',
  ],
  java: [
    'Java lacks a class or a method, or does not start',
    'Use the download with "-bin" in its name and a Java version that the release supports, and check the class path',
  ],
  noSnapshot: [
    'it has transaction logs and no snapshot',
    'After an upgrade from 3.4, start it once with snapshot.trust.empty=true. Otherwise its snapshots are lost: check that dataDir is kept across restarts, as dataLogDir is',
  ],
  tooLarge: [
    'a record is larger than jute.maxbuffer, or damaged',
    'Give all servers the same jute.maxbuffer, above that length. If the length is absurd, a file is damaged, or another protocol or TLS talks to that port',
  ],
  epochFiles: [
    'its epoch files are damaged, or do not match its data',
    'If a quorum of the others serves, move its version-2 directories away and start it: it gets the data from the leader. Otherwise pass all data directories to "zablab diagnose"',
  ],
  mixedDirectories: [
    'its snapshots or transaction logs are in the wrong directory',
    'Move the files snapshot.* to dataDir/version-2 and log.* to dataLogDir/version-2, or correct these two settings',
  ],
  damagedFile: [
    'a snapshot or a transaction log is damaged',
    'Pass the data directories of all servers to "zablab diagnose" before you delete anything',
  ],
  emptyLog: [
    'a transaction log or snapshot is empty',
    'Check for a full disk, and move the empty file in version-2 away; "zablab diagnose" names it if you pass the directory',
  ],
  partial: [
    'its last transaction was written only in part, and is dropped',
    'If it does not start, check for a full disk, and pass its data directory to "zablab diagnose"',
  ],
  badSnapshot: [
    'it cannot read a snapshot, and tries an older one',
    'Check for a full disk, and pass its data directory to "zablab diagnose"',
  ],
  rootDigest: [
    'a write to the root znode has made its check of digests fail; that says nothing about its data',
    'Restart no server for a failed check of digests now: the check comes back with the next planned restart',
  ],
  digest: [
    'the digest of its data differs from that of a transaction, so its data may differ from that of the others',
    'Compare the servers with the command "hash". If one differs while the others serve, move its version-2 directories away and start it again',
  ],
  outOfOrder: [
    'its transactions do not fit together',
    'Keep a copy of its data directory, and pass those of all servers to "zablab diagnose"',
  ],
  loggedTwice: [
    'it has logged a transaction twice, or out of order',
    'Pass the data directories of all servers to "zablab diagnose"',
  ],
  cannotLoad: [
    'it cannot load its data directory',
    'Pass the data directories of all servers to "zablab diagnose" before you delete anything',
  ],
  cannotPurge: ['it cannot purge old snapshots and logs', 'Correct that before its disk is full'],
  noMyid: [
    'its file myid is missing, or an id is not a number',
    'Write the N of its line server.N into the file myid in dataDir',
  ],
  notListed: [
    'its myid is not in its list of servers',
    'Correct the file myid, or the list: a new server must list itself before reconfig adds it, and a kept volume may have an old list (dynamicConfigFile)',
  ],
  noConfig: [
    'it does not find its configuration file',
    'Pass the path of zoo.cfg; the download has only conf/zoo_sample.cfg',
  ],
  noVoters: [
    'its list of servers has no voter',
    'Look at its dynamic configuration file, which may be empty or have only observers, and copy that of a server that runs',
  ],
  serverLine: [
    'a line server.N is not valid',
    'Write host:port:port, with nothing after it but ";clientPort" (since 3.5). Pass zoo.cfg to "zablab diagnose" for line and column',
  ],
  keyStore: [
    'it cannot load its key store or trust store',
    'Check the location, type and password of ssl.keyStore, ssl.trustStore and their ssl.quorum twins',
  ],
  hostName: [
    "it refuses a peer's certificate, which does not name that peer's host, so they cannot vote together",
    'Put the name and the reverse DNS name of each server into its certificate (subject alternative names), or check that reverse lookups work',
  ],
  certificate: [
    'a certificate is refused or missing',
    'Check that each trust store has the authority of the other side, that no certificate has expired, and that clients send one',
  ],
  plainText: [
    'one side of a connection uses TLS, and the other does not',
    'Give clients and probes of secureClientPort their TLS settings, and give all servers the same sslQuorum',
  ],
  needsNetty: [
    'it has a secure client port, and no Netty',
    'Set serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
  ],
  handshake: [
    'a TLS handshake fails',
    'Compare certificates, protocols and cipher suites of both sides; the log of the other side often has the reason. If it comes at fixed intervals, it is a probe without TLS',
  ],
  login: [
    'it cannot log in with its JAAS configuration',
    'Check the file in java.security.auth.login.config, the names of its sections, and the keytab and principal',
  ],
  peerSasl: [
    'servers do not authenticate each other (SASL)',
    'Give all servers the same quorum.auth settings, and matching QuorumServer and QuorumLearner sections',
  ],
  clientAuth: [
    'a client fails to authenticate',
    "Compare the client's scheme, user and password with the JAAS file and the authProvider of the server",
  ],
  config: ['its configuration is not valid', 'Pass zoo.cfg to "zablab diagnose" for line and column'],
  oneServer: [
    'its list has only one server, so it runs standalone',
    'List all servers of the ensemble in each zoo.cfg',
  ],
  fewServers: ['its list has at most two voters, so it survives the loss of none', 'Run three servers'],
  skipsAcl: ['it checks no permissions (skipACL)', 'Remove skipACL unless only trusted clients reach it'],
  adminPort: [
    'its AdminServer cannot start',
    'If port 8080 is taken, set admin.serverPort to a free port, or admin.enableServer=false',
  ],
  cannotBind: [
    'it cannot bind its election address',
    'Check that myid is the id of this machine, that its own name resolves to it, and that the port is free; then restart it. Behind NAT, set quorumListenOnAllIPs=true',
  ],
  quorumPort: [
    'it is elected, and cannot bind its quorum port',
    'Check that its own name resolves to this machine, and that the quorum port (2888) is free; then restart it',
  ],
  foreignAddress: [
    'an address that it binds is not of this machine',
    'Correct clientPortAddress or its own line server.N',
  ],
  portInUse: [
    'its port is taken',
    'Find the process on that port (ss -ltnp), and stop it or choose another clientPort',
  ],
  unresolved: [
    'the name of a server does not resolve',
    'Make the names of all servers resolve before they start; in Kubernetes, set publishNotReadyAddresses on the headless service. Restart a server that could not resolve its own name: it may have stopped listening',
  ],
  ownId: [
    'it is dialled with its own id: another server has the same myid, or it dials itself',
    'Compare the files myid, and look for 0.0.0.0 in the line of another server',
  ],
  epochTooLow: [
    'it cannot join: it has accepted a later epoch than its leader has',
    'Restart the leader: the next one takes a higher epoch. If the others were emptied, copy its data directory first',
  ],
  learnerAhead: [
    'a follower has later data than this leader',
    'Check whether a data directory was emptied or restored, and pass all of them to "zablab diagnose"',
  ],
  stranger: [
    'it hears of a server that is not in its list',
    'Give all servers the same list, and restart those that still have an old one, one at a time',
  ],
  foreignProtocol: [
    'its election or quorum port gets a message that it cannot read',
    'Check that no client, probe or proxy dials these ports, and that all servers agree on ports, TLS and multiAddress',
  ],
  slowLearner: [
    'it dropped a follower that did not acknowledge a proposal within syncLimit',
    "Look for a slow disk or a pause in that follower's log",
  ],
  slowJoin: ['learners take too long to get its data', 'Raise initLimit, or reduce the data'],
  joinFails: [
    'it fails while it joins its leader, which may take only initLimit × tickTime',
    'If the snapshots are large or the disks slow, raise initLimit. Otherwise the log of the leader has the reason',
  ],
  leaderUnreached: [
    'it cannot connect to the quorum port of the server that was elected',
    'Check the quorum port (2888) of the elected server: firewalls, and the address that it binds',
  ],
  leaderRefuses: [
    'the server that it has elected does not accept its connection',
    'Read the log of that server: it may have stopped, or still be loading its data, for which initLimit may be too short. Check its quorum port (2888), too',
  ],
  reconfigRefused: [
    'a reconfig was refused',
    'Start the members first: a quorum of the new voters must be connected and in sync. All need reconfigEnabled=true',
  ],
  ackAfterLoss: [
    'its log writer died when it acknowledged on a closed connection (ZOOKEEPER-4409)',
    `ZOOKEEPER-4409 is fixed in ${releasesFixing(['ZOOKEEPER-4409']).join(', ')} and later releases`,
  ],
  script: [
    'a start script fails',
    'Correct what that line names: a path, a quote, a permission, or an image for another processor',
  ],
  missingFile: [
    'a file or directory that it needs is gone',
    'Check what removes files there: a cleaner of /tmp, a script, or a volume that was unmounted',
  ],
  threadEnded: [
    'a thread has ended with the connection to its leader',
    'Check that it serves again ("srvr")',
  ],
  threadDied: [
    'a thread that it needs has died',
    'Read the stack trace below that line, and check its disk and memory',
  ],
  clientAhead: [
    'it refuses a client that has seen a later zxid than it has: its data were emptied or restored, or it lags',
    'If all servers refuse it, their data were replaced: restart the client, and check that dataDir is kept across restarts',
  ],
  connections: [
    'a client is at maxClientCnxns, or the server at maxCnxns',
    'Look for a client at that address that leaks connections, or raise the limit',
  ],
  badRequest: [
    "a request is larger than jute.maxbuffer, or is not ZooKeeper's protocol",
    'A length of hundreds of millions is HTTP, TLS or a probe at the client port. Otherwise write less, or raise jute.maxbuffer on all servers and clients',
  ],
  quota: ['a quota is exceeded', 'Delete znodes below that path, or raise its quota (setquota)'],
  whitelist: ['it refuses a four-letter word', 'Add the word to 4lw.commands.whitelist'],
  busy: ['it is still writing a snapshot when the next is due', 'Raise snapCount, or give it a faster disk'],
  readOnly: ['it has no quorum, and serves only reads', 'Find out why it does not reach a majority'],
  notServing: [
    'it refuses clients, because it is starting or has no leader',
    'Fetch its log from its start or its last election: the cause is there',
  ],
  stopped: ['its process was stopped, or has ended', 'Look at its last lines, and at what has stopped it'],
  notStarted: [
    'zkServer.sh finds no server that serves',
    'Fetch the server\'s own log (logs/zookeeper-*.out, or zookeeper.out), or run "zkServer.sh start-foreground". A server without a quorum does not serve either',
  ],
  probe: [
    'something connects and leaves without a session, as a TCP probe does; that does no harm',
    'To silence it, let probes send "ruok"',
  ],
  clientLeft: [
    'a client has closed its socket without closing its session; that does no harm to the server',
    'If the client is in trouble, the reason is on its side: read its log for a crash, a pause or a session timeout. A client that simply ends should close its session',
  ],
  ofClient: [
    'these are lines of a client, which gets no connection or loses it',
    'Fetch the logs of the servers for the same time',
  ],
};
