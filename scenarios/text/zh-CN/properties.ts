/** What properties are called: Chinese. */
import type { Translation } from '../catalogue.ts';
import type { propertiesInEnglish } from '../properties.ts';
import { titles } from './records/titles.ts';

const LEADERLESS = 'the ensemble has a leader';

function titleOf(name: string): string | undefined {
  // It is judged at the end of a run, and is not in the catalogue.
  if (name === LEADERLESS) return '集群有领导者';
  if (name === 'the procedure goes on') return '操作流程继续进行';
  return Object.hasOwn(titles, name) ? titles[name] : undefined;
}

export const propertiesInChinese: Translation<typeof propertiesInEnglish> = {
  'property.name': ({ name }) => titleOf(name) ?? name,
};

/** @returns Its title in Chinese, followed by the English one, which stories accept. */
export function propertyInChinese(name: string): string {
  const title = titleOf(name);
  return title === undefined ? name : `${title}（${name}）`;
}
