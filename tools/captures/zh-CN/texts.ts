import type { Translation } from '../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'capture.heading': () => '版本 3.8.0，种子 0 到 255',
  'capture.serviceHeading': (p) =>
    `版本 3.8.0，含 Debian 为监视事件加上的读权限检查；${p.isOfSessions ? '按捕获时的连接，在单机服务器、领导者或跟随者上重放' : '在单机服务器上以及经由跟随者重放'}`,
  'capture.operationsHeading': () => '版本 3.8.0，含其未修复的缺陷；标有 ackRace 的案例用 3.9.5',
  'capture.throughFollower': (p) => `${p.field}（经由跟随者）`,
  'capture.progress': (p) => `${p.done} / ${p.cases} 个案例`,
  'capture.difference': (p) => `${p.field}：捕获为 ${p.recorded}，模拟为 ${p.simulated}`,
  'capture.serviceVerdict': (p) => `${p.sequences} 个序列，${p.steps} 步，${p.agreeing} 步一致`,
  'capture.verdict': (p) => `${p.cases} 个案例，${p.agreeing} 个一致`,
  'capture.empty': () => '该文件没有案例：应为捕获文件，每行一个 JSON 对象',
  'capture.badMembers': () => '应为 ZooKeeper 能读取的服务器列表',
  'capture.notText': () => '应为 UTF-8 文本的捕获文件（可用 gzip 压缩），实为其他内容',
  'capture.badZxid': (p) => `“${p.found}” 不是 zxid：应为十六进制数字，如 0x100000007`,
  'capture.badPath': (p) => `“${p.found}” 不是节点路径：应为斜杠加名称，如 /a0`,
  'capture.tooManySessions': (p) => `这些写入和查询共打开 ${p.found} 个会话：最多为 ${p.max} 个`,
  'capture.badProperty': (p) => `“${p.found}” 不能作为 ${p.name} 的值：应为 ZooKeeper 接受的数字`,
  'capture.missing': () =>
    '缺少捕获文件：请给出文件，如 “npm run captures -- test/tools/captures/tree.ndjson.gz”',
  'capture.help': () => `npm run captures -- FILE… [--json] [--lang en|zh-CN]

把模型与捕获文件比较。捕获文件记下真实服务器的行为，每行一个 JSON 对象，可用 gzip 压缩。
--json 为每个文件输出一个文档。何为一致，见 docs/internals/test-driver.md。
退出码：0 全部一致，1 有不同之处，2 输入有误，3 某个文件没有可比较的内容。`,
};
