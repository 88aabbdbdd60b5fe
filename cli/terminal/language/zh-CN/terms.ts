/** The English terms that ZooKeeper's documentation uses, shown after the Chinese ones at their first mention. */
const terms: readonly (readonly [chinese: string, english: string])[] = [
  ['法定人数', 'quorum'],
  ['纪元', 'epoch'],
  ['提案', 'proposal'],
  ['快照', 'snapshot'],
  ['会话', 'session'],
  ['观察者', 'observer'],
  ['监视', 'watch'],
  ['临时节点', 'ephemeral znode'],
];

/** @returns A function for the texts of one output, in their order: 法定人数 becomes 法定人数（quorum）, once. */
export function termExplainer(): (text: string) => string {
  const left = new Map(terms);
  return (text) => {
    let explained = text;
    for (const [chinese, english] of left) {
      const at = explained.indexOf(chinese);
      if (at < 0) continue;
      left.delete(chinese);
      const end = at + chinese.length;
      if (!explained.startsWith('（', end))
        explained = `${explained.slice(0, end)}（${english}）${explained.slice(end).trimStart()}`;
    }
    return explained;
  };
}
