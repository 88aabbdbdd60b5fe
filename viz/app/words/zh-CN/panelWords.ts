/** Words of panels, menus and legends that are loaded when they are opened: Chinese. */
import { aboutInChinese } from '../../../tables/about/zh-CN/words.ts';
import { settingsInChinese } from '../../../experiment/zh-CN/words.ts';
import { branchesInChinese } from '../../../experiment/branches/zh-CN/words.ts';
import { legendInChinese } from '../../../picture/zh-CN/legendWords.ts';
import { compareInChinese } from '../../../bugs/compare/zh-CN/words.ts';
import { consoleInChinese } from '../../../experiment/console/zh-CN/words.ts';
import { dataInChinese } from '../../../tables/data/zh-CN/words.ts';
import { eventsInChinese } from '../../../tables/events/zh-CN/words.ts';
import { exercisesInChinese } from '../../../learn/exercises/zh-CN/words.ts';
import { faultsInChinese } from '../../../experiment/faults/zh-CN/words.ts';
import { filesInChinese } from '../../../experiment/files/zh-CN/words.ts';
import { lessonsInChinese } from '../../../learn/zh-CN/words.ts';
import { logInChinese } from '../../../tables/log/zh-CN/words.ts';
import { runTextInChinese } from '../../../timeline/zh-CN/runTextWords.ts';
import { propertiesInChinese } from '../../../tables/properties/zh-CN/words.ts';
import { serversInChinese } from '../../../tables/servers/zh-CN/words.ts';
import { spaceTimeInChinese } from '../../../tables/spaceTime/zh-CN/words.ts';
import { termsInChinese } from '../../../learn/terms/zh-CN/words.ts';
import { museumInChinese } from '../../../bugs/zh-CN/words.ts';
import { outsideInChinese } from '../../../tables/votes/zh-CN/outsideWords.ts';
import { electionInChinese } from '../../../tables/why/zh-CN/electionWords.ts';
import type { PanelWords } from '../panelWords.ts';

export const panelWordsInChinese: PanelWords = {
  lessons: lessonsInChinese,
  branches: branchesInChinese,
  runText: runTextInChinese,
  compare: compareInChinese,
  console: consoleInChinese,
  log: logInChinese,
  spaceTime: spaceTimeInChinese,
  servers: serversInChinese,
  data: dataInChinese,
  events: eventsInChinese,
  about: aboutInChinese,
  settings: settingsInChinese,
  legend: legendInChinese,
  faults: faultsInChinese,
  election: electionInChinese,
  outside: outsideInChinese,
  museum: museumInChinese,
  exercises: exercisesInChinese,
  terms: termsInChinese,
  files: filesInChinese,
  properties: propertiesInChinese,
};
