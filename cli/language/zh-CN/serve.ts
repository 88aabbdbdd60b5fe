/** Texts of `zablab serve`: Simplified Chinese. */
import type { Translation } from '../../../scenarios/index.ts';
import type { serveInEnglish } from '../serve.ts';

export const serveInChinese: Translation<typeof serveInEnglish> = {
  'serve.port': (p) =>
    p.code === 'EADDRINUSE'
      ? `${p.option} ${p.port}：此端口或其后的某个端口已被占用：请换一个，或用 0 取空闲端口`
      : p.code === 'ERR_SOCKET_BAD_PORT'
        ? `${p.option} ${p.port}：每个服务器都需要一个端口，而最大的端口是 65535`
        : `${p.option} ${p.port}：无法监听（${p.code}）`,
  'serve.cutOff': () => '警告：录制没有结尾（例如崩溃之后）；已读取到最后一个完整的行',
  'serve.host': (p) => `--host ${p.host}：本机没有这个地址`,
  'serve.leader': (p) =>
    p.server === null ? '没有领导者：写入要等到有法定人数' : `服务器 ${p.server} 成为领导者`,
  'serve.expired': (p) => `会话 ${p.session} 已过期：其客户端已静默 ${(p.silentMs / 1_000).toFixed(1)} 秒`,
  'serve.badPacket': (p) =>
    `服务器 ${p.server} 关闭了一个连接：${p.size === null ? '其数据包不是 ZooKeeper 请求' : `其数据包有 ${p.size.bytes} 字节，而 jute.maxbuffer 为 ${p.size.bytesMax}`}`,
  'serve.control': (p) => `控制端口：http://127.0.0.1:${p.port}`,
  'serve.open': (p) => `警告：其他机器可以连接 ${p.host}；集群信任所有客户端`,
  'serve.otherRun': (p) =>
    `警告：这与录制的运行并不完全相同，后者的摘要为 ${p.digest}：录制它的是 zablab ${p.zablab}，而当前是${
      p.zablab === p.own ? '它的另一个构建' : ` ${p.own}`
    }`,
  'serve.recordingStopped': (p) =>
    `警告：${p.path} 不再继续录制，因为${p.why === 'size' ? '已达 100 MB' : `无法写入（${p.why}）`}；集群继续运行`,
};
