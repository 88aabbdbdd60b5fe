/** Errors in the run of a client program: English. */
import { optionsInEnglish } from '../../scenarios/text/mistakes/options.ts';

export const programsInEnglish = {
  'option.unknown': optionsInEnglish['option.unknown'],
  'option.wrong': optionsInEnglish['option.wrong'],
  'program.extraArgument': (p: { call: string; found: string; isCallback: boolean }) =>
    p.isCallback
      ? `${p.call} takes no callback: await its result; events come from nextEvent()`
      : `${p.call} takes no further argument, found ${p.found}`,
  'program.notText': (p: { method: string }) =>
    `${p.method}: data: these bytes are not UTF-8, and getData returns text: encode them, for example as base64`,
  'program.watchArgument': () => 'watch: expected true or false; events come from nextEvent()',
  'program.reconfigArgument': () => 'reconfig: expected add, remove or members, and a number as version',
  'program.sleepArgument': () => 'sleep: expected a number of milliseconds',
  'program.returnedFalse': () => 'the program returned false',
  'program.violation': (p: { property: string }) => `the servers violated "${p.property}"`,
};
