import { type Declaration, flag, valued } from '../../arguments/declaration.ts';
import { json, page, storyOptions, strict } from '../../arguments/sharedOptions.ts';
import { PAGE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { port } from '../../arguments/values.ts';

export const viewCommand = {
  name: 'view',
  group: 'learn',
  title: 'play a story or a saved failure in a browser, forwards and backwards',
  argument: {
    usage: '[story, capsule, link or log…]',
    max: Number.POSITIVE_INFINITY,
    takes: PAGE_KINDS,
  },
  options: {
    ...storyOptions,
    port: valued(
      'N',
      '8080',
      'listen on this port; 0: any free port (default: 4173, or any free port if that is in use)',
      { read: port, excludes: ['page'] },
    ),
    page: {
      ...page,
      text: 'start no web server; print a link to the copy of the page at this URL (default: ZABLAB_PAGE)',
    },
    article: flag('show the article about leader election instead of a run'),
    open: flag('open the link in the browser'),
    export: valued(
      'FILE.html',
      'run.html',
      'start no web server; write the page and the run into this one file',
      { writes: ['page'], excludes: ['port', 'page'] },
    ),
    strict,
    json,
  },
  examples: {
    'zablab view': 'serve the web page on this machine, and print its link',
    'zablab view one-write --open': 'open a built-in story in the browser',
    'zablab view fresh-five --set start.4=0.5s': 'view a story with server 4 starting at 0.5 s',
    'zablab view my-story.yaml': 'view your own story; the link contains the whole story',
    'zablab view failure.zsim': 'view a capsule, at the moment of its failure',
    'zablab view zk1.log zk2.log zk3.log':
      "view a run reconstructed from server logs; if that fails, a timeline of the servers' roles",
    'zablab view split-brain --export split.html': 'write one HTML file that plays the story without zablab',
  },
  notes: [
    {
      heading: 'Privacy',
      rows: [
        ['server', 'the web server listens on 127.0.0.1 only, so other machines cannot reach it'],
        ['link', 'a link holds the story after its #, and browsers do not send that part to a web server'],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', 'with --strict: the run has passed, has failed, or has no verdict'],
    ['0', 'stopped with Ctrl-C, or the link was printed, or the file written'],
    ['2', 'invalid input, the port is in use, or the page has not been built'],
  ],
} as const satisfies Declaration;
