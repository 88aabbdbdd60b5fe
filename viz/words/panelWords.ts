/** Words of panels, menus and legends that are loaded when they are opened: English. */
import { aboutInEnglish } from '../about/words.ts';
import { settingsInEnglish } from '../app/settingsWords.ts';
import { branchesInEnglish } from '../branches/words.ts';
import { legendInEnglish } from '../cluster/legendWords.ts';
import { compareInEnglish } from '../compare/words.ts';
import { consoleInEnglish } from '../console/words.ts';
import { dataInEnglish } from '../data/words.ts';
import { eventsInEnglish } from '../events/words.ts';
import { exercisesInEnglish } from '../exercises/words.ts';
import { faultsInEnglish } from '../faults/words.ts';
import { filesInEnglish } from '../files/words.ts';
import { lessonsInEnglish } from '../lessons/words.ts';
import { logInEnglish } from '../log/words.ts';
import { runTextInEnglish } from '../minimap/runTextWords.ts';
import { propertiesInEnglish } from '../properties/words.ts';
import { serversInEnglish } from '../servers/words.ts';
import { spaceTimeInEnglish } from '../spaceTime/words.ts';
import { termsInEnglish } from '../terms/words.ts';
import { museumInEnglish } from '../museum/words.ts';
import { outsideInEnglish } from '../votes/outsideWords.ts';
import { electionInEnglish } from '../why/electionWords.ts';

export const panelWordsInEnglish = {
  lessons: lessonsInEnglish,
  branches: branchesInEnglish,
  runText: runTextInEnglish,
  compare: compareInEnglish,
  console: consoleInEnglish,
  log: logInEnglish,
  spaceTime: spaceTimeInEnglish,
  servers: serversInEnglish,
  data: dataInEnglish,
  events: eventsInEnglish,
  about: aboutInEnglish,
  settings: settingsInEnglish,
  legend: legendInEnglish,
  faults: faultsInEnglish,
  election: electionInEnglish,
  outside: outsideInEnglish,
  museum: museumInEnglish,
  exercises: exercisesInEnglish,
  terms: termsInEnglish,
  files: filesInEnglish,
  properties: propertiesInEnglish,
};

export type PanelWords = typeof panelWordsInEnglish;
