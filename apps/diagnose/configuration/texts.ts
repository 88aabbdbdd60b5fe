/** The risks of a configuration, and why one cannot be used. */
import { shortBugText } from '../../../scenarios/text/bugs.ts';
import type { LocalText } from '../../../scenarios/text/language.ts';
import { list } from '../../../scenarios/text/format.ts';
import { filesInEnglish } from '../../../scenarios/text/mistakes/files.ts';
import { withHiddenNamed } from '../../../scenarios/text/hiddenCharacters.ts';
import { inEachLanguage, sayInEach } from '../../../scenarios/text/translated.ts';
import type { KindName } from '../../../scenarios/story/resolve/keyValues.ts';
import { chinese } from './zh-CN/texts.ts';

/** What fills in a template. */
export type Tool = 'helm' | 'go' | 'jinja' | 'erb' | 'terraform' | 'compose' | 'envsubst';

const rendered: Readonly<Record<Tool, string>> = {
  helm: 'the output of "helm template"',
  go: 'the file that your renderer of Go templates (Helm, confd, consul-template) writes from it',
  jinja: 'the file that Ansible or Salt writes from it ("ansible HOST -m template" renders one)',
  erb: 'the file that Puppet or Chef writes from this ERB',
  terraform: 'what "templatefile" gives in "terraform console"',
  compose: 'the output of "docker compose config"',
  envsubst: 'the output of "envsubst", with its variables set',
};

const syntax = {
  official:
    'the official image splits ZOO_SERVERS only at white space, and each part is a line of zoo.cfg. Write "server.1=zk1:2888:3888;2181 server.2=…"',
  bitnami:
    'Bitnami\'s image cannot use this ZOO_SERVERS, so no server starts. Write "zk1:2888:3888,zk2:2888:3888,…", with "::ID" after all entries or none',
  confluent:
    'Confluent\'s image makes a server of each part of ZOOKEEPER_SERVERS between semicolons. Write "zk1:2888:3888;zk2:2888:3888;…"',
};

const takes: Readonly<Record<KindName, string>> = {
  text: 'It takes any text',
  flag: 'It takes true or false',
  count: 'It takes a positive integer of an ordinary size',
  size: 'It takes an integer that is not negative',
  port: 'It takes a port, from 0 to 65535',
  share: 'It takes a number from 0 to 1',
  words: 'It takes "*", or four-letter words between commas',
  class: 'It takes the full name of a class, and this release comes with no such class',
  outside: 'Its effect depends on what zablab does not simulate',
};

export type Value = { key: string; release: string; kind: KindName; hasComment: boolean };
type Deadlock = { probe: string; workload: string; pod: string };
export type ListOfFile = { id: number | null; name: string; voters: readonly number[] };

const valueAdvice = (p: Value): string =>
  p.hasComment
    ? 'The text after "#" is part of the value: give the comment a line of its own'
    : takes[p.kind];
const ownerOf = ({ id, name }: ListOfFile): string => (id === null ? name : `server ${id}`);

function listsDiffer(p: { lists: readonly ListOfFile[]; quorums: readonly (readonly number[])[] }): string {
  const [first = '', second = ''] = p.lists.map(ownerOf);
  const [own, other] = p.quorums.map((ids) => `{${ids.join(', ')}}`);
  const split = `${own} is a quorum for ${first}, and ${other} for ${second}, so a partition can cause a split brain`;
  if (new Set(p.lists.map(({ voters }) => voters.join())).size === 1)
    return `The groups or weights differ: ${other ? split : `${own} is a quorum for ${first}, but not for ${second}`}. Give all servers the same group and weight lines`;
  const voters = p.lists.map(
    (file) =>
      `${ownerOf(file)} has ${file.voters.length === 0 ? 'no voters' : `the voters ${file.voters.join(', ')}`}`,
  );
  return `The lists of servers differ: ${voters.join('; ')}. ${other ? `${split}. ` : ''}Give all servers the same list`;
}

type Key = { readonly key: string };
type Names = { readonly names: readonly string[] };
type Folder = { readonly key: string; readonly path: string };
type Listed = { readonly host: string; readonly id: number; readonly name: string };

export const english = {
  forceSync: () => 'forceSync=no: a power failure can lose writes that were answered. Remove the line',
  oneServer: () =>
    'One server: while it is down there is no service, and with its disk all data are lost. Run three servers',
  twoServers: () => 'Two servers: the loss of either stops the service. Run three servers',
  twoGroups: () =>
    'Two groups: a quorum needs both, so the loss of either stops the service. Add a third group',
  oneMachine: () => 'All servers are on one machine, and fail together with it',
  temporaryData: (p: { key: string }) =>
    `${p.key} is a temporary directory: a reboot or a cleaning job deletes the data. Move it`,
  longInitLimit: (p: { time: string }) =>
    `initLimit counts ticks, not milliseconds: a leader without followers blocks the ensemble for ${p.time}. 10 is usual`,
  longSyncLimit: (p: { time: string }) =>
    `syncLimit × tickTime is ${p.time}: that long a lost leader goes unnoticed, and clients of a server that is cut off keep believing in their locks`,
  shortSyncLimit: (p: { time: string }) =>
    `syncLimit × tickTime is only ${p.time}: an ordinary pause of the JVM causes an election`,
  noPurging: () =>
    'Old snapshots and logs are never purged, and fill the disk. Set autopurge.purgeInterval=1, unless a job of yours removes them',
  helmValues: () =>
    'these are the values of a Helm chart: pass the output of "helm template", or the zoo.cfg of a running server',
  noSettings: () =>
    'no container or settings of ZooKeeper were found here: pass the zoo.cfg of a running server ("kubectl exec POD -- cat /conf/zoo.cfg")',
  strayCharacter: filesInEnglish['file.character'],
  strayFence: filesInEnglish['file.fence'],
  tooDeep: () => 'this is nested too deeply',
  notYaml: (p: { why: string }) => `this is not YAML: ${p.why}`,
  notMounted: (p: { path: string }) => `this service reads ${p.path}, which is not here: pass that file`,
  noDynamicFile: (p: { path: string }) =>
    `the servers are listed in "${p.path}", which is not here: pass that file, too`,
  memberInStaticFile: (p: { key: string }) =>
    `the server does not start: with "dynamicConfigFile", "${p.key}" must be in that file, and not in this one`,
  settingInDynamicFile: (p: { key: string }) =>
    `the server does not start: a dynamic file can have only servers, groups and weights; move "${p.key}" to zoo.cfg`,
  template: (p: { found: string; tool: Tool }) =>
    `this is a template, and "${p.found}" has no value here: pass ${rendered[p.tool]}, or the zoo.cfg of a running server`,
  tooManyServers: (p: { servers: number; max: number }) =>
    `${p.servers} servers are too many: zablab reads configurations of up to ${p.max}. Ensembles usually have 3, 5 or 7 voters`,
  ephemeralData: () => 'The data are deleted with the pod, also in a rolling update. Use a persistent volume',
  dataInMemory: (p: Folder) =>
    `${p.key} (${p.path}) is in memory: a power failure deletes the data. Use a persistent volume`,
  dataWithoutVolume: (p: Folder) =>
    `${p.key} (${p.path}) is on no volume: its files are deleted when the container restarts. Mount a persistent volume there`,
  lostWithPower: () => 'a power failure: answered writes can be LOST, because the data do not persist',
  unplacedWithPower: (p: { time: string; isShown: boolean }) =>
    `a power failure of 10s: ${p.time} without writes. ${p.isShown ? 'Whether answered writes survive it is not checked, since not all of the manifest is understood' : 'Answered writes survive it only if dataDir and dataLogDir are on a disk that lasts, which these files do not show'}`,
  cutOff: (p: { limit: string }) =>
    `a follower is cut off: no outage. It holds its clients until it notices, so their sessions of up to about ${p.limit} can expire`,
  adminPort: (p: { port: number }) =>
    `admin.serverPort is ${p.port}, which the server already uses: the AdminServer does not start. Give it another port`,
  eachAlone: (p: { count: number }) =>
    `These ${p.count} containers do not list each other: each runs alone, with data of its own. Only the first was checked`,
  listsDiffer,
  heapOverLimit: (p: { heap: string }) =>
    `The heap of ${p.heap} may grow beyond the memory of its container, which is then killed. Set a smaller heap, or raise the limit`,
  javaNotJudged: (p: Names) =>
    `zablab cannot tell whether a server works with the Java options ${p.names.join(', ')}`,
  notKept: (p: Folder & Names) =>
    `${p.key} (${p.path}) of ${list(p.names, 'en')} has no named volume or folder of the host: its files survive a restart, but not "compose down". Mount one at that very path, and likewise for each folder of data`,
  publishedInVain: (p: { name: string; port: number }) =>
    `${p.name} publishes its port ${p.port}, on which it does not listen. The number after the colon must be its client port`,
  localClients: () =>
    'The client port listens only on the loopback address: clients on other machines or in other containers cannot connect',
  misspelt: (p: { keys: readonly { key: string; meant: string }[] }) =>
    `ZooKeeper ignores keys that it does not know, and keeps its defaults: ${p.keys.map(({ key, meant }) => `write ${meant} for ${key}`).join(', ')}`,
  comment: (p: { key: string }) =>
    `zoo.cfg has no comments at the end of a line: the text after "#" is part of ${p.key}. Give it a line of its own`,

  // What cannot work
  invalid: (p: { why: Required<LocalText> }) => `the server does not start: ${p.why.en}`,
  heapTooSmall: () =>
    'the server does not start with so small a heap. -Xmx counts bytes: add a unit, as in -Xmx1024m',
  knownBug: (p: Names & { fixed: readonly string[] }) =>
    `this configuration meets ${list(p.names, 'en')}: after one server is restarted, not all serve as they should. ${p.fixed.length === 0 ? p.names.map((name) => shortBugText(name, 'en')).join('; ') : `It is fixed in ${list(p.fixed, 'en')}`}`,
  heapOrder: (p: { first: string; most: string }) =>
    `Java does not start: it gets -Xms${p.first}, which is more than its -Xmx${p.most}. Set both`,
  sameName: (p: Names) => `${list(p.names, 'en')} have the same container_name, which Compose refuses`,
  notDeclared: (p: { name: string; key: string }) =>
    `Compose refuses this file: add ${p.name} to its top-level "${p.key}"`,
  selectorDiffers: () => 'Kubernetes refuses a workload whose selector does not match the labels of its pods',
  valueNotText: (p: { name: string }) =>
    `Kubernetes takes only text as the value of ${p.name}: put it in quotes`,
  milliBytes: () => 'in Kubernetes, "m" means thousandths of a byte, so the pod does not start. Write "Mi"',
  listSyntax: (p: { image: keyof typeof syntax }): string => syntax[p.image],
  portInOldList: () => 'release 3.4 does not start with ";PORT" in the list of servers. Remove it',
  variableMissing: (p: { name: string }) => `the container exits without ${p.name}. Set it`,
  valueRefused: (p: { name: string; allowed: string }) =>
    `the container exits with this value of ${p.name}. It takes ${p.allowed}`,
  unpaired: (p: Names) => `the container exits unless ${list(p.names, 'en')} have as many entries`,
  samePorts: (p: Names) => `the container exits unless ${list(p.names, 'en')} differ, used or not`,
  needsOrdinal: () => 'start-zookeeper exits unless the host name ends in a number. Use a StatefulSet',
  noClientPort: (p: { isListed: boolean }) =>
    `there is no client port, so no client can connect. ${p.isListed ? 'Add ";2181" to each entry of the list of servers, or set clientPort' : 'Set clientPort'}`,
  neededServers: (p: { ids: readonly number[]; voters: number }) =>
    `the loss of ${p.ids.length === 1 ? 'server' : 'any one of the servers'} ${p.ids.join(', ')} stops all writes, although there are ${p.voters} voters: no quorum is left without it. Change the weights or groups`,
  valueNotTaken: (p: Value) =>
    `ZooKeeper ${p.release} serves no client with this value of ${p.key}. ${valueAdvice(p)}`,
  orderedDeadlock: (p: Deadlock) =>
    `deadlock in the StatefulSet ${p.workload}: with OrderedReady, the second pod is created only when ${p.pod} is ready, but its ${p.probe} waits for a quorum. Set podManagementPolicy: Parallel, or probe with ruok`,
  refusedProbe: (p: { probe: string }) =>
    `the ${p.probe} never passes: it waits for imok, but the server refuses ruok. Add ruok to ZOO_4LW_COMMANDS_WHITELIST, or to 4lw.commands.whitelist`,
  unreadyDeadlock: (p: Deadlock & { service: string }) =>
    `deadlock in ${p.workload}: the Service ${p.service} leads only to pods that are ready, but their ${p.probe} waits for a quorum. Set publishNotReadyAddresses: true in the Service, or probe with ruok`,
  myidNotANumber: () =>
    'the server does not start: the first line of myid must be a number, without spaces or a byte order mark',
  noId: () => 'nothing writes a number to the file myid, so the server does not start',
  sameId: (p: Names & { id: number; variable: string | null }) =>
    `${list(p.names, 'en')} have the same id, ${p.id}. ${p.variable === null ? 'Give each its own' : `That is the default of this image: set ${p.variable} for each`}`,
  idNotListed: (p: { name: string; id: number; ids: readonly number[] }) =>
    `${p.name} has the id ${p.id}, which is not in its list of servers, so it does not start. The list gives the ids ${p.ids.join(', ')}: use one of them, or write its id into the list`,
  tooFewServers: (p: { running: number; listed: number; hasQuorum: boolean }) =>
    `${p.listed} servers are listed, and only ${p.running} started: ${p.hasQuorum ? 'the ensemble has lost a server before any fault' : 'that is never a quorum'}. Start all, or list fewer`,
  runsAlone: (p: { name: string; id: number }) =>
    `${p.name} is listed as server ${p.id}, but has no list of servers and runs alone. Give it the list`,
  ownContainer: (p: { host: string }) =>
    `${p.host} stays within each container, so the servers do not reach each other there. List them by the names of their containers`,
  cannotListen: (p: Omit<Listed, 'name'>) =>
    `server ${p.id} cannot listen on ${p.host}, the address of a Service. Make the Service headless, or set quorumListenOnAllIPs=true`,
  sharedAddress: (p: { host: string; names: readonly string[] }) =>
    `${list(p.names, 'en')} must each bind ${p.host}, but at most one container can have that address, and none if it is the host's. List the containers by their names; or set quorumListenOnAllIPs=true, and publish each listed port under the same number`,
  otherContainer: (p: Listed) =>
    `server ${p.id} is ${p.name}, but is listed at ${p.host}, another container. Correct the id or the list`,
  noSuchHost: (p: Listed) =>
    `server ${p.id} is ${p.name}, but is listed at ${p.host}, and no container has that name. Correct the list`,
  noCommonNetwork: (p: Names) =>
    `${list(p.names, 'en')} share no network in which their names resolve. Put them in one network of this file, without network_mode`,
  notSelected: (p: { service: string; workload: string }) =>
    `the Service ${p.service} does not select the pods of ${p.workload}, so their names do not resolve. Make its selector match their labels`,
  readOnlyData: (p: Folder) =>
    `${p.key} (${p.path}) is mounted read-only, so the server does not start. Make it writable`,
  sharedData: (p: Names & { key: string }) =>
    `${list(p.names, 'en')} have the same folder as ${p.key}, and overwrite each other's files. Give each its own`,
  portTwice: (p: Names & { port: number }) =>
    `port ${p.port} is used twice, in ${list(p.names, 'en')}: a server can open it only once. Change one of the two`,
  publishedTwice: (p: Names & { port: number }) =>
    `${list(p.names, 'en')} publish the same port of the host, ${p.port}, so only one of them starts. Give each its own`,

  // What is not known
  valueOpen: (p: Value) =>
    `zablab cannot tell whether ZooKeeper ${p.release} works with this value of ${p.key}. ${valueAdvice(p)}`,
  javaScript: (p: Key) => `zablab cannot tell which options ${p.key} gives to Java from this line on`,
  myidTemplate: (p: Key) => `${p.key} is a template, so the id of this server is not known`,
  quorumsNotCompared: () => 'the files have too many different weights for zablab to compare their quorums',
  oldRelease: (p: { image: string }) => `${p.image} is older than all releases that zablab models`,
  kustomized: () => 'Kustomize changes these manifests: pass the output of "kubectl kustomize"',
  listNotSimulated: (p: Names) =>
    `To get a verdict, check that in another way, and add "--set notSimulated=${p.names.join(',')}", or in a story "notSimulated: [${p.names.map((name) => (/^[\w.]+$/.test(name) ? name : `'${name}'`)).join(', ')}]"`,
  passRunningFile: () =>
    'To get a verdict, pass the zoo.cfg of a running server together with these files; in a story, list them all under zooCfgFile',
  placeNotShown: (p: Folder) =>
    `these files do not show where ${p.key} (${p.path}) is kept. Write its whole path, and the source of its volume`,
  someBuilds: (p: { why: Required<LocalText> }) => `with some builds of this image, ${p.why.en}`,
  otherRelease: (p: { image: string }) =>
    `all servers are simulated with the first one's release, not ${p.image}`,
  overridden: (p: { name: string }) => `"docker compose" also reads ${p.name}: pass it, too`,
  otherCount: (p: { running: number; listed: number }) =>
    `the number of containers here is ${p.running}, and that of the servers in zoo.cfg is ${p.listed}`,
  unknownKeys: (p: Names) =>
    `zablab does not follow ${p.names.join(', ')}, which can keep the ensemble from working`,
  behindProfile: (p: { name: string }) =>
    `${p.name} starts only if its profile is active: pass the output of "docker compose config", with your profiles and without the key "profiles"`,
  noHeadlessService: (p: { service: string }) =>
    `the names of the pods need a headless Service ${p.service} that selects them, and none is here`,
  unknownImage: (p: { image: string }) =>
    `zablab does not know how ${p.image === '' ? 'an image that is built here' : `the image ${p.image}`} configures ZooKeeper`,
  unknownOperator: (p: { kind: string }) =>
    `zablab does not know what the operator of this ${p.kind} writes into zoo.cfg`,
  unknownVariables: (p: Names) => `zablab does not know the effect of ${p.names.join(', ')}`,
  unusedVariables: (p: Names) =>
    `as far as zablab knows, this image does not read ${p.names.join(', ')}. Correct or remove what is not needed`,
  unknownValue: (p: { name: string }) => `what ${p.name} says is decided only when the container starts`,
  unknownId: () => 'the id of this server is in a file myid that is not here',
  unknownHost: (p: Omit<Listed, 'id'>) => `these files do not show whether ${p.host} leads to ${p.name}`,
  script: (p: { word: string }) => `zablab cannot follow the start of this container beyond "${p.word}"`,
  noStart: () => 'the command of this container starts no ZooKeeper with a configuration that is here',
  notPassed: (p: { name: string }) => `this container reads ${p.name}, which is not here: pass it, too`,
  mountNotRead: (p: { path: string; file: string }) =>
    `${p.path} is mounted, but the configuration that zablab expects of this image is ${p.file}, as its entry point leaves it`,
  mapNotRead: () => 'no container is seen to read this zoo.cfg',
  noWorkload: () => 'a pod may add servers and settings to this ConfigMap: pass its StatefulSet, too',
  otherManifests: (p: { ids: readonly number[] }) =>
    `no pod here is server ${p.ids.join(', ')}: pass the other manifests, too`,
  otherEnsemble: (p: Names) =>
    `only the first ensemble was checked: pass ${list(p.names, 'en')} in another file`,
  notSimulated: (p: { key: string }) =>
    `with ${p.key} a quorum depends on files that zablab does not check. The logs of all servers show whether it forms`,
  secureOnly: (p: Key) =>
    `${p.key} is the only port for clients, so each of them depends on key stores that zablab does not check`,
  secureWithoutNetty: (p: Key) =>
    `with ${p.key} a server starts only if it uses Netty. Add serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory, unless Java gets that with -D`,
  wildcardReconfig: (p: Key) =>
    `with ${p.key} the servers adopt one list, and 0.0.0.0 in it leads each of them to itself. zablab does not simulate that: list host names, and set quorumListenOnAllIPs=true`,

  // Notes
  containers: (p: { count: number }) => `These files start ${p.count} containers of ZooKeeper`,
  assumedServers: (p: { ids: readonly number[] }) =>
    `No container here is server ${p.ids.join(', ')}: the same settings on other machines were assumed`,
  assumedService: (p: { service: string }) =>
    `No Service is here: a headless Service ${p.service} was assumed`,
  assumedDefaults: (p: Names) => `The defaults in the file were assumed for ${p.names.join(', ')}`,
  copiedFile: (p: Names & { ids: readonly number[] }) =>
    `Server ${p.ids.join(', ')}: a copy of a file that was passed was assumed${p.names.length === 0 ? '' : `, with other values of ${p.names.join(', ')}`}`,
  bindRetry: () => 'The builds of this image differ in electionPortBindRetry, so set it yourself',
  purgeMisspelt: () =>
    'The published start-zookeeper misspells the key for --purge_interval, so that flag has no effect',
};

const say = sayInEach(english, chinese);

/** A key or value with a hidden character would look right. */
export const configurationText = <Id extends keyof typeof english>(
  ...message: Parameters<typeof say<Id>>
): ReturnType<typeof say> => {
  const texts = say<Id>(...message);
  return inEachLanguage((language) => withHiddenNamed(texts[language]));
};
