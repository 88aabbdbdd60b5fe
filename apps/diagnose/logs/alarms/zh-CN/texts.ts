import { releasesFixing } from '../../../../../model/bugs/affected.ts';
import type { AlarmTexts } from '../texts.ts';

export const chinese: AlarmTexts = {
  diskFull: ['磁盘已满', '释放空间，并开启自动清理（autopurge.purgeInterval）。不要手动删除最新的快照或日志'],
  diskFails: ['磁盘或文件系统拒绝读写', '检查该机器的存储卷、进程限制和内核日志'],
  threadsForbidden: [
    'Java 无权创建线程',
    '这很少是内存不足。在容器中请升级 Docker 及其 seccomp 配置；否则请提高进程数限制',
  ],
  noThreads: ['无法再创建线程', '提高进程数限制（ulimit -u 或容器的 pids 限制），或增加内存'],
  nativeMemory: ['机器或容器的内存不够 Java 使用', '调低 -Xmx，或给机器或容器更多内存'],
  noMemory: ['内存不足', '所有 znode 和 watch 都必须放得进堆：请对比 -Xmx、快照大小和机器内存'],
  killed: ['被强制终止（SIGKILL）', '检查内核日志中的 OOM killer、过于接近 -Xmx 的内存限制，或存活探针'],
  crashed: [
    'Java 崩溃了',
    '查看它的 hs_err_pid*.log 文件，并检查磁盘是否已满、内存是否有故障、镜像的处理器架构是否相符',
  ],
  noFiles: ['打开的文件过多', '提高打开文件数限制（ulimit -n），并检查是否有客户端泄漏连接'],
  noAccess: [
    '无法使用某个文件或目录',
    '检查运行服务器的用户能否写入该行中的路径，以及 dataDir 和 dataLogDir 是否为属于该用户的目录（Kubernetes 中用 fsGroup）',
  ],
  java: ['Java 缺少某个类或方法，或无法启动', '使用名称带 “-bin” 的安装包和该版本支持的 Java，并检查类路径'],
  noSnapshot: [
    '有事务日志却没有快照',
    '如果刚从 3.4 升级，用 snapshot.trust.empty=true 启动一次。否则是快照丢失了：检查 dataDir 是否和 dataLogDir 一样在重启后保留',
  ],
  tooLarge: [
    '某条记录大于 jute.maxbuffer，或已损坏',
    '为所有服务器设置相同且大于该长度的 jute.maxbuffer。如果长度离谱，则是文件损坏，或有其他协议或 TLS 连到了该端口',
  ],
  epochFiles: [
    '纪元文件已损坏，或与数据不符',
    '如果其他服务器的法定人数在正常服务，移走它的 version-2 目录后启动，它会从领导者取得数据。否则把所有数据目录传给 “zablab diagnose”',
  ],
  mixedDirectories: [
    '快照或事务日志放错了目录',
    '把 snapshot.* 移到 dataDir/version-2，把 log.* 移到 dataLogDir/version-2，或改正这两项设置',
  ],
  damagedFile: ['快照或事务日志已损坏', '删除任何文件之前，先把所有服务器的数据目录传给 “zablab diagnose”'],
  emptyLog: [
    '某个事务日志或快照是空文件',
    '检查磁盘是否已满，并移走 version-2 中的空文件；把目录传给 “zablab diagnose” 可以找出它',
  ],
  partial: [
    '最后一个事务只写了一部分，已被丢弃',
    '如果它无法启动，检查磁盘是否已满，并把数据目录传给 “zablab diagnose”',
  ],
  badSnapshot: ['无法读取某个快照，改用较旧的快照', '检查磁盘是否已满，并把数据目录传给 “zablab diagnose”'],
  rootDigest: ['对根 znode 的写入使摘要检查失败，这不代表数据有问题', '不必为此重启：下次重启会恢复摘要检查'],
  digest: [
    '数据摘要与事务中的不一致，它的数据可能与其他服务器不同',
    '用 “hash” 命令比较各服务器。如果只有一台不同且其他服务器正常服务，移走它的 version-2 目录后重启',
  ],
  outOfOrder: ['它的事务前后不一致', '保留其数据目录的副本，并把所有服务器的数据目录传给 “zablab diagnose”'],
  loggedTwice: ['重复记录了某个事务，或顺序不对', '把所有服务器的数据目录传给 “zablab diagnose”'],
  cannotLoad: ['无法加载数据目录', '删除任何文件之前，先把所有服务器的数据目录传给 “zablab diagnose”'],
  cannotPurge: ['无法清理旧的快照和日志', '在磁盘写满之前解决这个问题'],
  noMyid: ['myid 文件缺失，或某个编号不是数字', '把它的 server.N 中的 N 写入 dataDir 下的 myid 文件'],
  notListed: [
    '它的 myid 不在服务器列表中',
    '改正 myid 文件或列表：新服务器须先列出自己，旧卷上可能留有旧列表（dynamicConfigFile）',
  ],
  noConfig: ['找不到配置文件', '传入 zoo.cfg 的路径；安装包中只有 conf/zoo_sample.cfg'],
  noVoters: [
    '服务器列表中没有投票成员',
    '查看它的动态配置文件：它可能是空的，或只有观察者；可从正常运行的服务器复制一份',
  ],
  serverLine: [
    '某个 server.N 行无效',
    '写成 host:port:port，后面只能跟 “;clientPort”（3.5 起）。把 zoo.cfg 传给 “zablab diagnose” 可得到行号和列号',
  ],
  keyStore: [
    '无法加载密钥库或信任库',
    '检查 ssl.keyStore、ssl.trustStore 及对应的 ssl.quorum 设置的位置、类型和密码',
  ],
  hostName: [
    '对方的证书未包含其主机名而被拒绝，双方无法一起投票',
    '把每台服务器的名称和反向 DNS 名称写入其证书（主题备用名称），或检查反向解析是否正常',
  ],
  certificate: [
    '某个证书被拒绝或缺失',
    '检查各信任库是否包含对方的证书颁发机构、证书是否过期，以及客户端是否发送了证书',
  ],
  plainText: [
    '连接的一端使用 TLS，另一端没有',
    '为连接 secureClientPort 的客户端和探针配置 TLS，并让所有服务器的 sslQuorum 一致',
  ],
  needsNetty: [
    '配置了安全客户端端口，却没有使用 Netty',
    '设置 serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
  ],
  handshake: [
    'TLS 握手失败',
    '比较双方的证书、协议和密码套件；原因常在对方的日志中。如果按固定间隔出现，则是未使用 TLS 的探针',
  ],
  login: [
    '无法用其 JAAS 配置登录',
    '检查 java.security.auth.login.config 指向的文件、其中各节的名称，以及 keytab 和 principal',
  ],
  peerSasl: [
    '服务器之间的认证（SASL）失败',
    '让所有服务器使用相同的 quorum.auth 设置，以及相互匹配的 QuorumServer 和 QuorumLearner 配置节',
  ],
  clientAuth: ['客户端认证失败', '对比客户端的认证方式、用户名和密码与服务器的 JAAS 文件和 authProvider'],
  config: ['配置无效', '把 zoo.cfg 传给 “zablab diagnose” 可得到行号和列号'],
  oneServer: ['列表中只有一台服务器，因此以单机模式运行', '在每个 zoo.cfg 中列出集群的所有服务器'],
  fewServers: ['列表中至多有两台投票服务器，任何一台故障都无法承受', '运行三台服务器'],
  skipsAcl: ['不检查权限（skipACL）', '除非只有可信的客户端能访问，否则去掉 skipACL'],
  adminPort: [
    'AdminServer 无法启动',
    '若 8080 端口被占用，把 admin.serverPort 设为空闲端口，或设置 admin.enableServer=false',
  ],
  cannotBind: [
    '无法绑定选举地址',
    '检查 myid 是否为本机的编号、本机名是否解析到本机、端口是否空闲，然后重启。在 NAT 之后请设置 quorumListenOnAllIPs=true',
  ],
  quorumPort: [
    '当选后无法绑定法定人数端口',
    '检查本机名是否解析到本机，以及法定人数端口（2888）是否空闲，然后重启',
  ],
  foreignAddress: ['要绑定的地址不属于本机', '改正 clientPortAddress 或它自己的 server.N 行'],
  portInUse: ['端口被占用', '找出占用该端口的进程（ss -ltnp），停止它或改用其他 clientPort'],
  unresolved: [
    '某台服务器的名称无法解析',
    '在启动前确保所有服务器的名称都能解析；在 Kubernetes 中为 headless service 设置 publishNotReadyAddresses。曾无法解析自己主机名的服务器可能已停止监听，请重启它',
  ],
  ownId: [
    '有连接使用了它自己的编号：另一台服务器的 myid 与它相同，或它连到了自己',
    '比较各 myid 文件，并检查其他服务器的行中是否有 0.0.0.0',
  ],
  epochTooLow: [
    '无法加入：它接受过的纪元比领导者的更新',
    '重启领导者：下一任会使用更高的纪元。如果其他服务器的数据被清空过，先备份它的数据目录',
  ],
  learnerAhead: [
    '某个跟随者的数据比这个领导者的更新',
    '检查是否有数据目录被清空或恢复过，并把所有数据目录传给 “zablab diagnose”',
  ],
  stranger: ['收到了不在其列表中的服务器的消息', '让所有服务器使用相同的列表，并逐台重启使用旧列表的服务器'],
  foreignProtocol: [
    '选举端口或法定人数端口收到了无法解析的消息',
    '检查是否有客户端、探针或代理连接这些端口，以及各服务器的端口、TLS 和 multiAddress 设置是否一致',
  ],
  slowLearner: ['断开了一个未在 syncLimit 内确认提案的跟随者', '在该跟随者的日志中查找慢磁盘或暂停'],
  slowJoin: ['学习者获取数据耗时过长', '提高 initLimit，或减少数据量'],
  joinFails: [
    '加入领导者时失败；加入过程不得超过 initLimit × tickTime',
    '如果快照很大或磁盘很慢，请提高 initLimit。否则原因在领导者的日志中',
  ],
  leaderUnreached: [
    '连不上当选服务器的法定人数端口',
    '检查当选服务器的法定人数端口（2888）：防火墙，以及它绑定的地址',
  ],
  leaderRefuses: [
    '它选出的服务器不接受它的连接',
    '查看那台服务器的日志：它可能已停止，或仍在加载数据而 initLimit 太短。同时检查它的法定人数端口（2888）',
  ],
  reconfigRefused: ['拒绝了一次重新配置', '新投票者须有法定人数已启动并同步，且都设置 reconfigEnabled=true'],
  ackAfterLoss: [
    '在已关闭的连接上发送确认时，日志写入线程终止（ZOOKEEPER-4409）',
    `ZOOKEEPER-4409 已在 ${releasesFixing(['ZOOKEEPER-4409']).join('、')} 及更高版本中修复`,
  ],
  script: ['启动脚本出错', '改正该行指出的问题：路径、引号、权限，或镜像的处理器架构不符'],
  missingFile: [
    '它需要的某个文件或目录不见了',
    '检查是什么删除了那里的文件：/tmp 清理程序、脚本，或被卸载的存储卷',
  ],
  threadEnded: ['与领导者的连接关闭时，一个线程随之终止', '检查它是否恢复了服务（“srvr”）'],
  threadDied: ['一个必需的线程已终止', '查看该行下面的堆栈，并检查磁盘和内存'],
  clientAhead: [
    '拒绝了见过更大 zxid 的客户端：它的数据被清空或恢复过，或者它落后了',
    '如果所有服务器都拒绝它，说明数据被替换过：重启客户端，并检查 dataDir 是否在重启后保留',
  ],
  connections: [
    '某个客户端达到了 maxClientCnxns，或服务器达到了 maxCnxns',
    '检查该地址上的客户端是否泄漏连接，或提高限制',
  ],
  badRequest: [
    '某个请求大于 jute.maxbuffer，或不是 ZooKeeper 协议',
    '长度达到数亿时，是 HTTP、TLS 或探针连到了客户端端口。否则请减少写入量，或在所有服务器和客户端上提高 jute.maxbuffer',
  ],
  quota: ['超出了配额', '删除该路径下的 znode，或提高其配额（setquota）'],
  whitelist: ['拒绝了一个四字命令', '把该命令加入 4lw.commands.whitelist'],
  busy: ['上一个快照还没写完，下一个已经到期', '提高 snapCount，或换用更快的磁盘'],
  readOnly: ['没有法定人数，只提供读服务', '查明它为什么联系不上多数服务器'],
  notServing: ['因为正在启动或没有领导者，它拒绝客户端', '取得它自启动或上次选举以来的日志：原因在那里'],
  stopped: ['进程被停止，或已结束', '查看它最后的日志，以及是什么停止了它'],
  notStarted: [
    'zkServer.sh 找不到正在服务的服务器',
    '取得服务器自己的日志（logs/zookeeper-*.out 或 zookeeper.out），或运行 “zkServer.sh start-foreground”。没有法定人数的服务器同样不提供服务',
  ],
  probe: ['有连接在建立会话之前就断开，TCP 探针就是这样；这没有危害', '要消除这些日志，让探针发送 “ruok”'],
  clientLeft: [
    '客户端没有关闭会话就关闭了套接字；这对服务器没有危害',
    '如果客户端有问题，原因在客户端一侧：查看它的日志中是否有崩溃、暂停或会话超时。正常结束的客户端应先关闭会话',
  ],
  ofClient: ['这些是客户端的日志：它连不上服务器，或连接中断', '取得各服务器同一时段的日志'],
};
