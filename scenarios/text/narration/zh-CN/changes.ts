/** What transactions on znodes and sessions do: Chinese. */
import type { ServiceChange } from '../../../../model/index.ts';
import { effectiveParts } from '../words.ts';

export function changeText(body: ServiceChange): string {
  switch (body.type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return `创建 ${body.path}`;
    case 'delete':
      return `删除 ${body.path}`;
    case 'deleteContainer':
      return `删除 ${body.path}：没有子节点的容器或 TTL 节点`;
    case 'setData':
    case 'reconfig':
      return `${body.path} 写入新数据`;
    case 'setACL':
      return `${body.path} 换上新的访问列表`;
    case 'createSession':
      return '客户端打开会话';
    case 'closeSession':
      return body.paths.length === 0 ? '会话结束' : `会话结束，${body.paths.join('、')} 随之删除`;
    case 'error':
      return `${body.error}：没有变化`;
    case 'multi':
      return effectiveParts(body.bodies).map(changeText).join('；');
    case 'check':
      return `检查 ${body.path}`;
  }
}
