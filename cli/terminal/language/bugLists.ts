/** The bugs that `--bug` knows, for the help pages: names, the same in every language. */
import { bugNames } from '../../../model/index.ts';

const JIRA = 'ZOOKEEPER-';

/** Numbers of JIRA ids, ascending. */
export const bugsOfZooKeeper: string = bugNames
  .filter((name) => name.startsWith(JIRA))
  .map((name) => Number(name.slice(JIRA.length)))
  .sort((a, b) => a - b)
  .join(', ');

/** Invented bugs: no one has reported them in ZooKeeper, but the properties must find them. */
export const inventedBugs: string = bugNames.filter((name) => !name.startsWith(JIRA)).join(', ');
