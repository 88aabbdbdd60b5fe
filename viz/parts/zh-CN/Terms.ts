import type { Term } from '../../words/terms.ts';

export const chineseTerms: Readonly<Record<Exclude<Term, 'zxid'>, string>> = {
  quorum: '法定人数',
  epoch: '纪元',
  round: '轮次',
  session: '会话',
  watch: '监视',
};
