/** The pictures of `docs/gallery`, in the order in which they are listed there. Another room adds its own entries to the list. */
import { wrap } from '../docs/markdown.ts';
import {
  clusterEntry,
  drawGallery,
  type GalleryEntry,
  type GalleryFile,
  killEntry,
  lineOf,
} from './galleryDrawing.ts';
import { minimapEntry, spaceTimeEntry } from './galleryOfTime.ts';

export const entries: readonly GalleryEntry[] = [
  killEntry({
    name: 'kill-the-leader',
    caption:
      'A client writes to five servers, and their leader, server 5, is killed. The others elect server 4, and the writes continue. The picture moves, unless motion is reduced.',
    story: 'steady-writes',
  }),
  clusterEntry(
    {
      name: 'votes',
      caption:
        'A vote for server 3 reaches servers 1 and 2, and wins by its larger id. Three of five votes are a quorum.',
      story: 'fresh-five',
    },
    lineOf('line.waiting', 3, -1_000),
    { layers: ['votes'] },
  ),
  clusterEntry(
    {
      name: 'red-and-blue',
      caption:
        'The network is partitioned. Servers 1 and 5 have logged "red" but cannot commit it, so the entry is hollow. Servers 2, 3 and 4 are a quorum, and their leader, server 4, has committed "blue".',
      story: 'why-a-quorum',
    },
    lineOf('line.healed', null, -1),
    { layers: ['logs'] },
  ),
  clusterEntry(
    {
      name: 'first-votes',
      caption: 'Two of five servers are running. Both vote for server 2, but a quorum needs three votes.',
      story: 'fresh-five',
    },
    lineOf('line.asksAgain', 2),
  ),
  clusterEntry(
    {
      name: 'tally',
      caption:
        'Servers 1 and 2 have changed their votes to server 3. Server 3 now has three of five votes, a quorum, and waits 200 ms for a better vote.',
      story: 'fresh-five',
    },
    lineOf('line.waiting', 3),
    { layers: ['votes', 'epochs'] },
  ),
  clusterEntry(
    {
      name: 'elected',
      caption:
        'Server 3 is elected but not yet established: its crown is open, and no server serves clients yet.',
      story: 'fresh-five',
    },
    lineOf('line.epochProposed', 3, 2_900),
  ),
  clusterEntry(
    {
      name: 'established',
      caption:
        'Server 3 leads epoch 1: a quorum has its history. Servers 4 and 5 will follow this leader after they start.',
      story: 'fresh-five',
    },
    lineOf('line.started', 4),
  ),
  clusterEntry(
    {
      name: 'split-brain',
      caption:
        'A partition separates two servers from the other three. Server 5 still calls itself leader, but has lost its quorum. The larger side has elected server 4.',
      story: 'split-brain',
    },
    lineOf('line.elected', 4),
  ),
  clusterEntry(
    {
      name: 'proposal',
      caption:
        'The leader proposes a write with the zxid 1.2 to its followers. The client, which is connected to server 1, waits for the answer.',
      story: 'one-write',
    },
    lineOf('line.proposed', 3, 700),
  ),
  clusterEntry(
    {
      name: 'commit',
      caption: 'Two of three servers have transaction 1.2 on disk, so the leader commits the transaction.',
      story: 'one-write',
    },
    lineOf('line.committed', 3, 350),
  ),
  clusterEntry(
    {
      name: 'crash',
      caption: 'Followers 1 and 3 were killed: the leader has lost its quorum and steps down.',
      story: 'observers',
    },
    lineOf('line.steppedDown', 2),
  ),
  clusterEntry(
    {
      name: 'observers',
      caption:
        'Observers are drawn outside the ring of voters. They receive committed writes, and never vote.',
      story: 'observers',
    },
    lineOf('line.committed', 2, 500),
  ),
  clusterEntry(
    {
      name: 'one-way-link',
      caption: 'A link is cut in one direction: no message passes in the direction of the arrow.',
      story: 'one-way-link',
    },
    lineOf('line.cut', null, 400_000),
  ),
  spaceTimeEntry(
    {
      name: 'election-in-time',
      caption:
        'A space-time diagram of an election, with votes as arrows. The events that could have caused the decision of server 3 are highlighted.',
      story: 'fresh-five',
    },
    lineOf('line.elected', 3),
    { themes: ['light', 'dark'] },
  ),
  spaceTimeEntry(
    {
      name: 'split-brain-in-time',
      caption:
        'A space-time diagram of a partition. When server 4 is elected, the old leader, server 5, has not yet noticed the partition, because no message passes between the two sides.',
      story: 'split-brain',
    },
    lineOf('line.elected', 4),
    { outlook: { zoom: 120, height: 440 } },
  ),
  minimapEntry({
    name: 'paused-leader-lanes',
    caption:
      'The timeline of a whole run. The top track shows which server leads, and is hatched where two servers lead at once. Below it is a track for each server and each client.',
    story: 'paused-leader',
  }),
];

/** The page that lists them. */
function listing(): string {
  const pictures = entries.map(
    ({ name, caption, story, row }) =>
      `![${name}](${name}.svg)\n\n${wrap(`${row === null ? '`--article`' : `\`${story}\`, entry ${row}`}: ${caption}`)}\n`,
  );
  const intro =
    '[The page](../guides/page.md) draws these pictures, and `npm run gallery` writes them. Each caption begins with the argument for `zablab view`, and the entry of the trace.\n';
  return `# Gallery\n\n${wrap(intro)}\n${pictures.join('\n')}`;
}

/** @returns All files of `docs/gallery`. */
export const galleryFiles = (): readonly GalleryFile[] => [
  ...drawGallery(entries),
  { file: 'README.md', svg: listing() },
];
