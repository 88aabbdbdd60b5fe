/** Errors in the run of a client program: English. */
import { propertyTitle } from '../../model/index.ts';

export const programsInEnglish = {
  'program.createOptions': () => 'create: expected options such as { ephemeral: true }',
  'program.watchArgument': () => 'watch: expected true or false; events come from nextEvent()',
  'program.reconfigArgument': () => 'reconfig: expected add, remove or members, and a number as version',
  'program.sleepArgument': () => 'sleep: expected a number of milliseconds',
  'program.returnedFalse': () => 'the program returned false',
  'program.violation': (p: { property: string }) => `the servers violated "${propertyTitle(p.property)}"`,
};
