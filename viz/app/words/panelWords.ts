/** Words of panels, menus and legends that are loaded when they are opened: English. */
import { aboutInEnglish } from '../../tables/about/words.ts';
import { settingsInEnglish } from '../../experiment/words.ts';
import { branchesInEnglish } from '../../experiment/branches/words.ts';
import { legendInEnglish } from '../../picture/legendWords.ts';
import { compareInEnglish } from '../../bugs/compare/words.ts';
import { consoleInEnglish } from '../../experiment/console/words.ts';
import { dataInEnglish } from '../../tables/data/words.ts';
import { eventsInEnglish } from '../../tables/events/words.ts';
import { exercisesInEnglish } from '../../learn/exercises/words.ts';
import { faultsInEnglish } from '../../experiment/faults/words.ts';
import { filesInEnglish } from '../../experiment/files/words.ts';
import { lessonsInEnglish } from '../../learn/words.ts';
import { logInEnglish } from '../../tables/log/words.ts';
import { runTextInEnglish } from '../../timeline/runTextWords.ts';
import { propertiesInEnglish } from '../../tables/properties/words.ts';
import { serversInEnglish } from '../../tables/servers/words.ts';
import { spaceTimeInEnglish } from '../../tables/spaceTime/words.ts';
import { termsInEnglish } from '../../learn/terms/words.ts';
import { museumInEnglish } from '../../bugs/words.ts';
import { outsideInEnglish } from '../../tables/votes/outsideWords.ts';
import { electionInEnglish } from '../../tables/why/electionWords.ts';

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
