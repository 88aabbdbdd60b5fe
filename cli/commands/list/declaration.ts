import { type Declaration, flag } from '../../arguments/declaration.ts';
import { json } from '../../arguments/sharedOptions.ts';

export const listCommand = {
  name: 'list',
  group: 'start',
  title: 'list the built-in stories, or search them',
  argument: { usage: '[group or words]', max: Number.POSITIVE_INFINITY },
  options: { all: flag('print every story with its title'), json },
  examples: [
    ['zablab list', 'print the groups, and the names of their stories'],
    ['zablab list lost write', 'search by words, a log message or a whole question'],
    ['zablab list elections', 'print the names and titles of one group'],
    ['zablab list bugs', 'print the names and titles of the stories about bugs'],
    ['zablab list --all --lang zh-CN', 'print all titles, in Chinese'],
    [
      'zablab list --json',
      'print an array of {name, title, group}; it includes stories about bugs only if you give a group or --all',
    ],
  ],
} as const satisfies Declaration;
