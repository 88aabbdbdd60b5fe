/** The help page of `zablab serve`: Simplified Chinese. */
import type { Page } from '../page.ts';

export const servePageInChinese: Page = {
  title: '运行一个模拟集群，供真实的 ZooKeeper 客户端在测试中连接',
  sections: [
    { heading: '用法', rows: [['zablab serve [选项]', '']] },
    {
      heading: '示例',
      rows: [
        ['zablab serve', '三台服务器，端口 2181、2182 和 2183；输出连接串'],
        ['zablab serve --port 0 --control 8181', '任意空闲端口；可用 HTTP 发送命令'],
        ["curl -d 'kill 3' http://127.0.0.1:8181", '服务器 3 崩溃'],
      ],
    },
    {
      heading: '选项',
      rows: [
        ['--servers N', '服务器数量（默认：3）'],
        ['--port N', '第一台服务器的端口，其余依次加一（默认：2181）'],
        ['--host 地址', '监听的接口（默认：127.0.0.1，仅限本机）'],
        ['--story 文件', '服务期间运行此故事'],
        ['--release R', 'ZooKeeper 的版本（默认：3.9.5）'],
        ['--seed S', '所有随机决定的种子（默认：1）'],
        ['--control 端口', '在 127.0.0.1 的此端口以 HTTP POST 接收命令'],
        ['--record 文件', '写入录制，可用 `zablab run`、`view` 和 `explain` 重现'],
        ['--json', '每行输出一个 JSON 对象'],
      ],
    },
    {
      heading: '命令：标准输入每行一条，每条以一行作答',
      rows: [
        ['kill 3, start 3, pause 2, resume 2', '服务器崩溃、启动、暂停、继续'],
        ['partition 1,2|3, heal', '切断服务器之间的网络，以及恢复'],
        ['slow 1 200ms, slow 1 normal', '延迟服务器 1 与其他服务器之间的一切消息；结束延迟'],
        ['expire all, expire 0x100…', '立即使会话（session）过期'],
        ['tick 30s', '虚拟时间立即前进'],
        ['reset', '清空数据，端口不变'],
        ['status, quit', '输出各服务器的状态；结束'],
      ],
    },
    {
      heading: '退出码',
      rows: [
        ['0', '由 quit、输入结束或信号结束'],
        ['2', '输入有误，或端口被占用'],
      ],
    },
  ],
};
