import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'serve.port': (p) =>
    p.code === 'EADDRINUSE'
      ? `${p.option} ${p.port}：${p.port.includes(',') ? '其中某个端口' : '此端口或其后的某个端口'}已被占用：请换一个，或用 0 取空闲端口`
      : p.code === 'ERR_SOCKET_BAD_PORT'
        ? `${p.option} ${p.port}：每个服务器都需要一个端口，而最大的端口是 65535`
        : `${p.option} ${p.port}：无法监听（${p.code}）`,
  'serve.portTwice': (p) => `--port：每台服务器应有不同的端口，而 ${p.port} 出现了两次`,
  'serve.host': (p) => `${p.option} ${p.host}：本机没有这个地址`,
  'serve.expired': (p) => `会话 ${p.session} 已过期：其客户端已静默 ${(p.silentMs / 1_000).toFixed(1)} 秒`,
  'serve.badPacket': (p) =>
    `服务器 ${p.server} 关闭了一个连接：${p.size === null ? '其数据包不是 ZooKeeper 请求' : `其数据包有 ${p.size.bytes} 字节，而 jute.maxbuffer 为 ${p.size.bytesMax}`}`,
  'serve.control': (p) => `控制端口：http://${p.host}:${p.port}`,
  'serve.open': (p) => `警告：其他机器可以连接 ${p.host}；集群信任所有客户端`,
};
