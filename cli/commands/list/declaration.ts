import type { Declaration } from '../arguments/declaration.ts';
import { json } from '../arguments/sharedOptions.ts';

export const listCommand = {
  name: 'list',
  group: 'start',
  title: 'list the built-in stories',
  options: { json },
  examples: [
    ['zablab list', 'print names and titles'],
    ['zablab list --lang zh-CN', 'the same in Chinese'],
    ['zablab list --json', 'print an array of {name, title}'],
  ],
} as const satisfies Declaration;
