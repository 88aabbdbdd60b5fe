export const readingNames: ReadonlyMap<string, string> = new Map([
  ['mode', '角色'],
  ['epoch', '纪元'],
]);

export const modeNames: ReadonlyMap<string, string> = new Map([
  ['leader', '领导者'],
  ['follower', '跟随者'],
  ['observer', '观察者'],
  ['standalone', '单机'],
  ['looking', '不提供服务'],
  ['down', '未运行'],
]);
