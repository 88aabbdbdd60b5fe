import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { shortBugText } from '../../../../scenarios/text/bugs.ts';
import { list } from '../../../../scenarios/text/format.ts';
import { filesInChinese } from '../../../../scenarios/text/mistakes/zh-CN/files.ts';
import type { english, ListOfFile, Value } from '../texts.ts';

const rendered = {
  helm: '“helm template” 的输出',
  go: 'Go 模板的渲染工具（Helm、confd、consul-template）由它生成的文件',
  jinja: 'Ansible 或 Salt 由它生成的文件（可用 “ansible HOST -m template” 生成）',
  erb: 'Puppet 或 Chef 由这个 ERB 生成的文件',
  terraform: '“terraform console” 中 “templatefile” 的结果',
  compose: '“docker compose config” 的输出',
  envsubst: '设好变量后 “envsubst” 的输出',
};

const syntax = {
  official:
    '官方镜像只按空白拆分 ZOO_SERVERS，每一段是 zoo.cfg 的一行。请写成 “server.1=zk1:2888:3888;2181 server.2=…”',
  bitnami:
    'Bitnami 镜像无法使用这个 ZOO_SERVERS，服务器都不会启动。请写成 “zk1:2888:3888,zk2:2888:3888,…”；“::ID” 要么每项都加，要么都不加',
  confluent:
    'Confluent 镜像把 ZOOKEEPER_SERVERS 中分号之间的每一段当作一台服务器。请写成 “zk1:2888:3888;zk2:2888:3888;…”',
};

const takes: Readonly<Record<Value['kind'], string>> = {
  text: '它接受任意文本',
  flag: '它只接受 true 或 false',
  count: '它只接受大小正常的正整数',
  size: '它只接受非负整数',
  port: '它只接受 0 到 65535 的端口',
  share: '它只接受 0 到 1 的数',
  words: '它只接受 “*”，或用逗号分隔的四字命令',
  class: '它需要类的全名，而该版本不带这个类',
  outside: '其效果取决于 zablab 不模拟的内容',
};

const valueAdvice = (p: Value): string =>
  p.hasComment ? '“#” 之后的文字是值的一部分：请把注释单独写成一行' : takes[p.kind];
const ownerOf = ({ id, name }: ListOfFile): string => (id === null ? name : `服务器 ${id}`);

function listsDiffer(p: Parameters<typeof english.listsDiffer>[0]): string {
  const [first = '', second = ''] = p.lists.map(ownerOf);
  const [own, other] = p.quorums.map((ids) => `{${ids.join(', ')}}`);
  const split = `${first} 认为 ${own} 构成法定人数，${second} 认为 ${other} 构成法定人数，因此一次分区就可能造成脑裂`;
  if (new Set(p.lists.map(({ voters }) => voters.join())).size === 1)
    return `分组或权重不一致：${other ? split : `${first} 认为 ${own} 构成法定人数，${second} 则不然`}。请给所有服务器相同的 group 和 weight 行`;
  const voters = p.lists.map(
    (file) =>
      `${ownerOf(file)} ${file.voters.length === 0 ? '没有列出投票服务器' : `的投票服务器是 ${file.voters.join('、')}`}`,
  );
  return `服务器列表不一致：${voters.join('；')}。${other ? `${split}。` : ''}请给所有服务器相同的列表`;
}

export const chinese: Translation<typeof english> = {
  forceSync: () => 'forceSync=no：断电可能丢失已应答的写入。请删除这一行',
  oneServer: () => '只有一台服务器：它停机期间没有服务，磁盘损坏则数据全部丢失。请运行三台服务器',
  twoServers: () => '只有两台服务器：失去任何一台都会停止服务。请运行三台服务器',
  twoGroups: () => '只有两个组：法定人数需要两个组都在，失去任何一个都会停止服务。请增加第三个组',
  oneMachine: () => '所有服务器都在同一台机器上，会随它一起失效',
  temporaryData: (p) => `${p.key} 是临时目录：重启或清理任务会删除数据。请换一个目录`,
  longInitLimit: (p) =>
    `initLimit 的单位是 tick，不是毫秒：没有跟随者的领导者会使集群停顿 ${p.time}。通常取 10`,
  longSyncLimit: (p) =>
    `syncLimit × tickTime 为 ${p.time}：失去领导者要这么久才被发现，被隔离服务器的客户端也会一直以为自己持有锁`,
  shortSyncLimit: (p) => `syncLimit × tickTime 只有 ${p.time}：JVM 的一次普通暂停就会引发选举`,
  noPurging: () =>
    '旧的快照和日志从不清理，最终会占满磁盘。除非另有任务清理，请设置 autopurge.purgeInterval=1',
  helmValues: () => '这是 Helm chart 的 values：请改为传入 “helm template” 的输出，或运行中服务器的 zoo.cfg',
  noSettings: () =>
    '这里没有找到 ZooKeeper 的容器或设置：请传入运行中服务器的 zoo.cfg（“kubectl exec POD -- cat /conf/zoo.cfg”）',
  strayCharacter: filesInChinese['file.character'],
  strayFence: filesInChinese['file.fence'],
  tooDeep: () => '嵌套过深',
  notYaml: (p) => `这不是 YAML：${p.why}`,
  notMounted: (p) => `该服务读取 ${p.path}，但这里没有这个文件：请传入该文件`,
  noDynamicFile: (p) => `服务器列在 “${p.path}” 中，但这里没有这个文件：请把它一并传入`,
  memberInStaticFile: (p) =>
    `服务器无法启动：设置了 “dynamicConfigFile” 时，“${p.key}” 必须写在该文件中，不能写在这里`,
  settingInDynamicFile: (p) =>
    `服务器无法启动：动态文件中只能有服务器、组和权重；请把 “${p.key}” 移到 zoo.cfg 中`,
  template: (p) =>
    `这是模板，“${p.found}” 在这里没有值：请改为传入运行中服务器的 zoo.cfg，或 ${rendered[p.tool]}`,
  tooManyServers: (p) =>
    `${p.servers} 台服务器太多：zablab 最多读取 ${p.max} 台的配置。集群通常有 3、5 或 7 台投票服务器`,
  ephemeralData: () => '数据会随 Pod 一起删除，滚动更新时也是如此。请使用持久卷',
  dataInMemory: (p) => `${p.key}（${p.path}）位于内存中：断电会删除数据。请使用持久卷`,
  dataWithoutVolume: (p) =>
    `${p.key}（${p.path}）不在任何卷上：容器重启时其中的文件会被删除。请在该处挂载持久卷`,
  lostWithPower: () => '断电：数据没有持久保存，已应答的写入可能丢失',
  unplacedWithPower: (p) =>
    `断电 10s：${p.time} 无法写入。${p.isShown ? '清单未被完全理解，因此不判断已应答的写入能否保住' : '只有 dataDir 和 dataLogDir 位于持久的磁盘上，已应答的写入才能保住；这些文件没有表明这一点'}`,
  cutOff: (p) => `一个跟随者被隔离：没有中断。它察觉前仍留住客户端，超时不超过约 ${p.limit} 的会话可能过期`,
  adminPort: (p) => `admin.serverPort 为 ${p.port}，服务器已占用该端口：AdminServer 无法启动。请换一个端口`,
  eachAlone: (p) => `这 ${p.count} 个容器没有互相列出：各自单机运行，数据互不相通。只判断了第一个`,
  listsDiffer,
  heapOverLimit: (p) => `堆（${p.heap}）可能超出容器的内存，届时容器会被杀死。请调小堆，或提高内存限制`,
  javaNotJudged: (p) => `zablab 无法判断服务器能否在 Java 选项 ${p.names.join('、')} 下工作`,
  notKept: (p) =>
    `${p.names.join('、')} 的 ${p.key}（${p.path}）没有具名卷或主机目录：其中的文件在重启后仍在，但执行 “compose down” 后会丢失。请挂载到这个路径本身，每个数据目录都是如此`,
  publishedInVain: (p) => `${p.name} 发布了端口 ${p.port}，但并未监听该端口。冒号后的数字应为其客户端端口`,
  localClients: () => '客户端端口只监听回环地址：其他机器或容器中的客户端无法连接',
  misspelt: (p) =>
    `ZooKeeper 会忽略不认识的键，并沿用默认值：${p.keys.map(({ key, meant }) => `请把 ${key} 写成 ${meant}`).join('，')}`,
  comment: (p) => `zoo.cfg 不支持行尾注释：“#” 之后的文字是 ${p.key} 的一部分。请把它单独写成一行`,

  invalid: (p) => `服务器无法启动：${p.why['zh-CN']}`,
  heapTooSmall: () => '堆这么小，服务器无法启动。-Xmx 以字节计：请加上单位，如 -Xmx1024m',
  knownBug: (p) =>
    `此配置会遇到 ${list(p.names, 'zh-CN')}：重启一台服务器之后，并非所有服务器都正常服务。${p.fixed.length === 0 ? p.names.map((name) => shortBugText(name, 'zh-CN')).join('；') : `已在 ${list(p.fixed, 'zh-CN')} 中修复`}`,
  heapOrder: (p) => `Java 无法启动：它得到的 -Xms${p.first} 大于 -Xmx${p.most}。请同时设置两者`,
  sameName: (p) => `${p.names.join('、')} 的 container_name 相同，Compose 会拒绝`,
  notDeclared: (p) => `Compose 会拒绝此文件：请把 ${p.name} 加到顶层的 “${p.key}” 中`,
  selectorDiffers: () => '工作负载的 selector 与其 Pod 的标签不匹配，Kubernetes 会拒绝',
  valueNotText: (p) => `Kubernetes 只接受文本作为 ${p.name} 的值：请加上引号`,
  milliBytes: () => '在 Kubernetes 中 “m” 表示千分之一字节，因此 Pod 无法启动。请写 “Mi”',
  listSyntax: (p) => syntax[p.image],
  portInOldList: () => '服务器列表中带有 “;端口” 时，3.4 版无法启动。请删去它',
  variableMissing: (p) => `缺少 ${p.name} 时容器会退出。请设置它`,
  valueRefused: (p) => `${p.name} 取这个值时容器会退出。可用的值：${p.allowed}`,
  unpaired: (p) => `${p.names.join(' 和 ')} 的项数不同时容器会退出`,
  samePorts: (p) => `${p.names.join('、')} 中有相同的端口时容器会退出，即使该端口并未使用`,
  needsOrdinal: () => '主机名不以数字结尾时 start-zookeeper 会退出。请使用 StatefulSet',
  noClientPort: (p) =>
    `没有客户端端口，客户端无法连接。${p.isListed ? '请在服务器列表的每一项后加上 “;2181”，或设置 clientPort' : '请设置 clientPort'}`,
  neededServers: (p) =>
    `虽然有 ${p.voters} 台投票服务器，但失去服务器 ${p.ids.join('、')}${p.ids.length === 1 ? ' ' : ' 中的任何一台'}就会停止所有写入：没有它就无法形成法定人数。请修改权重或分组`,
  valueNotTaken: (p) => `${p.key} 取这个值时，ZooKeeper ${p.release} 无法为任何客户端服务。${valueAdvice(p)}`,
  orderedDeadlock: (p) =>
    `StatefulSet ${p.workload} 会死锁：使用 OrderedReady 时，${p.pod} 就绪后才会创建第二个 Pod，而它的 ${p.probe} 在等待法定人数。请设置 podManagementPolicy: Parallel，或改用 ruok 探测`,
  refusedProbe: (p) =>
    `${p.probe} 永远不会通过：它在等待 imok，而服务器拒绝执行 ruok。请把 ruok 加入 ZOO_4LW_COMMANDS_WHITELIST 或 4lw.commands.whitelist`,
  unreadyDeadlock: (p) =>
    `${p.workload} 会死锁：Service ${p.service} 只指向已就绪的 Pod，而它们的 ${p.probe} 在等待法定人数。请在 Service 中设置 publishNotReadyAddresses: true，或改用 ruok 探测`,
  myidNotANumber: () => '服务器无法启动：myid 的第一行必须是数字，且不能有空格或字节顺序标记（BOM）',
  noId: () => '没有任何步骤向 myid 文件写入数字，服务器无法启动',
  sameId: (p) =>
    `${p.names.join('、')} 的编号都是 ${p.id}。${p.variable === null ? '请给每个设置不同的编号' : `这是该镜像的默认值：请为每个设置 ${p.variable}`}`,
  idNotListed: (p) =>
    `${p.name} 的编号是 ${p.id}，不在它的服务器列表中，因此无法启动。列表给出的编号是 ${p.ids.join('、')}：请使用其中之一，或把它的编号写入列表`,
  tooFewServers: (p) =>
    `列出了 ${p.listed} 台服务器，却只启动 ${p.running} 台：${p.hasQuorum ? '还没发生故障，集群就已经少了服务器' : '永远凑不够法定人数'}。请全部启动，或少列几台`,
  runsAlone: (p) => `${p.name} 被列为服务器 ${p.id}，但它没有服务器列表，会单机运行。请给它同样的列表`,
  ownContainer: (p) => `${p.host} 只在各自的容器内部有效，服务器无法通过它互相连接。请在列表中使用容器的名称`,
  cannotListen: (p) =>
    `服务器 ${p.id} 无法监听 ${p.host}，那是 Service 的地址。请改用 headless Service，或设置 quorumListenOnAllIPs=true`,
  sharedAddress: (p) =>
    `${list(p.names, 'zh-CN')} 都要绑定 ${p.host}，但最多只有一个容器能拥有该地址；若它是宿主机的地址，则都无法绑定。请在列表中改用容器名；或设置 quorumListenOnAllIPs=true，并按相同的端口号发布列出的每个端口`,
  otherContainer: (p) => `服务器 ${p.id} 是 ${p.name}，列出的地址 ${p.host} 却是另一个容器。请更正编号或列表`,
  noSuchHost: (p) => `服务器 ${p.id} 是 ${p.name}，列出的地址却是 ${p.host}，没有容器叫这个名字。请更正列表`,
  noCommonNetwork: (p) =>
    `${p.names.join('、')} 没有能解析彼此名称的共同网络。请把它们放进本文件的同一个网络，并且不要设置 network_mode`,
  notSelected: (p) =>
    `Service ${p.service} 没有选中 ${p.workload} 的 Pod，它们的名称无法解析。请让 selector 与 Pod 的标签一致`,
  readOnlyData: (p) => `${p.key}（${p.path}）以只读方式挂载，服务器无法启动。请改为可写`,
  sharedData: (p) => `${p.names.join('、')} 的 ${p.key} 是同一个目录，会互相覆盖文件。请给每个单独的目录`,
  portTwice: (p) =>
    `端口 ${p.port} 在 ${p.names.join('、')} 中用了两次：服务器只能打开它一次。请修改其中一处`,
  publishedTwice: (p) =>
    `${p.names.join('、')} 发布了主机的同一个端口 ${p.port}，只有一个能启动。请给每个不同的端口`,

  valueOpen: (p) => `zablab 无法判断 ${p.key} 取这个值时 ZooKeeper ${p.release} 能否工作。${valueAdvice(p)}`,
  javaScript: (p) => `从这一行起，zablab 无法判断 ${p.key} 给 Java 传了哪些选项`,
  myidTemplate: (p) => `${p.key} 是模板，因此不知道这台服务器的编号`,
  quorumsNotCompared: () => '这些文件中不同的权重太多，zablab 无法比较它们的法定人数',
  oldRelease: (p) => `${p.image} 比 zablab 建模的所有版本都旧`,
  kustomized: () => 'Kustomize 会修改这些清单：请传入 “kubectl kustomize” 的输出',
  listNotSimulated: (p) =>
    `要得到结论，请用其他方式检查这些内容，再加上 “--set notSimulated=${p.names.join(',')}”，或在故事中加上 “notSimulated: [${p.names.map((name) => (/^[\w.]+$/.test(name) ? name : `'${name}'`)).join(', ')}]”`,
  passRunningFile: () =>
    '要得到结论，请把运行中服务器的 zoo.cfg 与这些文件一起传入；在故事中，请把它们都列在 zooCfgFile 下',
  placeNotShown: (p) => `这些文件没有表明 ${p.key}（${p.path}）保存在哪里。请写出完整路径和卷的来源`,
  someBuilds: (p) => `对于该镜像的某些构建，${p.why['zh-CN']}`,
  otherRelease: (p) => `${p.image} 的版本可能与第一台服务器不同，而所有服务器都按第一台的版本模拟`,
  overridden: (p) => `“docker compose” 还会读取 ${p.name}：请把它一并传入`,
  otherCount: (p) => `这里有 ${p.running} 个容器，而 zoo.cfg 中有 ${p.listed} 台服务器`,
  unknownKeys: (p) => `zablab 不分析 ${p.names.join('、')}，而这可能使集群无法工作`,
  behindProfile: (p) =>
    `${p.name} 只在其 profile 启用时才启动：请传入带上所用 profile 的 “docker compose config” 的输出，并删去 “profiles” 键`,
  noHeadlessService: (p) => `Pod 的名称需要一个选中它们的 headless Service ${p.service}，但这里没有`,
  unknownImage: (p) =>
    `zablab 不知道${p.image === '' ? '在这里构建的镜像' : `镜像 ${p.image} `}如何配置 ZooKeeper`,
  unknownOperator: (p) => `zablab 不知道这个 ${p.kind} 的 operator 会向 zoo.cfg 写入什么`,
  unknownVariables: (p) => `zablab 不知道 ${p.names.join('、')} 的作用`,
  unusedVariables: (p) => `据 zablab 所知，该镜像不读取 ${p.names.join('、')}。请更正，或删去不需要的变量`,
  unknownValue: (p) => `${p.name} 的内容要到容器启动时才能确定`,
  unknownId: () => '这台服务器的编号在 myid 文件中，但这里没有该文件',
  unknownHost: (p) => `从这些文件看不出 ${p.host} 是否通向 ${p.name}`,
  script: (p) => `zablab 无法推断该容器在 “${p.word}” 之后的启动过程`,
  noStart: () => '该容器的命令没有用这里的任何配置启动 ZooKeeper',
  notPassed: (p) => `该容器读取 ${p.name}，但这里没有：请把它一并传入`,
  mountNotRead: (p) => `挂载了 ${p.path}，但据 zablab 所知，该镜像使用的是入口脚本处理后的 ${p.file}`,
  mapNotRead: () => '看不出有哪个容器读取这份 zoo.cfg',
  noWorkload: () => 'Pod 可能会在这个 ConfigMap 之外补充服务器和设置：请把它的 StatefulSet 一并传入',
  otherManifests: (p) => `这里没有哪个 Pod 是服务器 ${p.ids.join('、')}：请把其他清单一并传入`,
  otherEnsemble: (p) => `只判断了第一个集群：请把 ${p.names.join('、')} 放在另一个文件中传入`,
  notSimulated: (p) =>
    `设置 ${p.key} 后，能否形成法定人数取决于 zablab 不检查的文件。所有服务器的日志可以说明这一点`,
  secureOnly: (p) => `${p.key} 是唯一的客户端端口，因此每个客户端都依赖 zablab 不检查的密钥库`,
  secureWithoutNetty: () =>
    '设置 secureClientPort 后，服务器只有使用 Netty 才能启动。除非已用 -D 传给 Java，否则请添加 serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
  wildcardReconfig: () =>
    '启用 reconfigEnabled 后各服务器采用同一份列表，其中的 0.0.0.0 会让每台服务器连向自己。zablab 不模拟这种情况：请列出主机名，并设置 quorumListenOnAllIPs=true',

  containers: (p) => `这些文件启动 ${p.count} 个 ZooKeeper 容器`,
  assumedServers: (p) => `这里没有哪个容器是服务器 ${p.ids.join('、')}：已假定其他机器上的设置相同`,
  assumedService: (p) => `这里没有 Service：已假定存在 headless Service ${p.service}`,
  assumedDefaults: (p) => `已假定 ${p.names.join('、')} 取文件中写的默认值`,
  copiedFile: (p) =>
    `服务器 ${p.ids.join('、')}：已假定使用所传文件的副本${p.names.length === 0 ? '' : `，其中 ${p.names.join('、')} 的值有所不同`}`,
  bindRetry: () => '该镜像的各次构建的 electionPortBindRetry 不同，请自行设置',
  purgeMisspelt: () => '公开发布的 start-zookeeper 拼错了 --purge_interval 对应的键，因此该参数不起作用',
};
