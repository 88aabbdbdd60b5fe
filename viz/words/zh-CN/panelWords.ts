/** Words of panels, menus and legends that are loaded when they are opened: Chinese. */
import { aboutInChinese } from '../../about/zh-CN/words.ts';
import { settingsInChinese } from '../../app/zh-CN/settingsWords.ts';
import { branchesInChinese } from '../../branches/zh-CN/words.ts';
import { legendInChinese } from '../../cluster/zh-CN/legendWords.ts';
import { compareInChinese } from '../../compare/zh-CN/words.ts';
import { consoleInChinese } from '../../console/zh-CN/words.ts';
import { dataInChinese } from '../../data/zh-CN/words.ts';
import { eventsInChinese } from '../../events/zh-CN/words.ts';
import { exercisesInChinese } from '../../exercises/zh-CN/words.ts';
import { faultsInChinese } from '../../faults/zh-CN/words.ts';
import { filesInChinese } from '../../files/zh-CN/words.ts';
import { lessonsInChinese } from '../../lessons/zh-CN/words.ts';
import { logInChinese } from '../../log/zh-CN/words.ts';
import { runTextInChinese } from '../../minimap/zh-CN/runTextWords.ts';
import { propertiesInChinese } from '../../properties/zh-CN/words.ts';
import { serversInChinese } from '../../servers/zh-CN/words.ts';
import { spaceTimeInChinese } from '../../spaceTime/zh-CN/words.ts';
import { termsInChinese } from '../../terms/zh-CN/words.ts';
import { museumInChinese } from '../../museum/zh-CN/words.ts';
import { outsideInChinese } from '../../votes/zh-CN/outsideWords.ts';
import { electionInChinese } from '../../why/zh-CN/electionWords.ts';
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
