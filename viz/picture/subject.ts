/** Headlines about something else than the leader: the value that was written last, the locks, or the watches. */
import { withoutZeros } from '../../scenarios/run/logEntry.ts';
import type { HeadlineName } from '../../scenarios/story/words/show.ts';
import type { Shown } from '../state/lab.ts';
import { clientText } from '../trace/clientText.ts';
import { lastEntries } from '../trace/entries.ts';
import { type ClientService, serviceIn } from '../trace/service.ts';
import type { PictureWords } from '../words/picture.ts';

const SENTENCES_MAX = 2;

/** @returns Sentences, the most important first; none if there is nothing to say about that yet. */
export function subjectOf(
  name: HeadlineName,
  shown: Pick<Shown, 'replay' | 'state' | 'i'>,
  words: PictureWords,
): readonly string[] {
  if (name === 'leader') return [];
  return (
    name === 'data' ? aboutData(shown, words) : aboutClients(name, serviceIn(shown.state), words)
  ).slice(0, SENTENCES_MAX);
}

const LOOKED_AT = 8;

/** A label has the last part of a path, or its beginning. */
const deletes = (label: string, path: string): boolean =>
  label.startsWith('−') && `${withoutZeros(path)}/`.includes(`/${label.slice(1)}/`.replace('…/', ''));

function aboutData(
  { replay, state, i }: Pick<Shown, 'replay' | 'state' | 'i'>,
  words: PictureWords,
): readonly string[] {
  const at = { state, i, proposals: replay.summary.proposals };
  const logs = state.servers.map((server) => ({
    id: server.id,
    isUp: server.isUp,
    entries: lastEntries(server, at, LOOKED_AT)
      .filter(({ standing }) => standing !== 'truncated')
      .filter(
        ({ written }, place, all) =>
          written !== null && !all.slice(place + 1).some(({ label }) => deletes(label, written.path)),
      ),
  }));
  const running = logs.filter(({ isUp }) => isUp);
  const newest = (running.length > 0 ? running : logs)
    .flatMap(({ entries }) => entries)
    .toSorted((a, b) => b.zxid - a.zxid)[0];
  const path = newest?.written?.path;
  if (path === undefined) return [];
  const held = logs.flatMap(({ id, entries }) => {
    const entry = entries.findLast(({ written }) => written?.path === path);
    return entry === undefined ? [] : [{ id, ...entry }];
  });
  return [...new Set(held.map(({ zxid }) => zxid))]
    .toSorted((a, b) => b - a)
    .map((zxid) => {
      const same = held.filter((entry) => entry.zxid === zxid);
      return words.value({
        path,
        value: same[0]?.written?.value ?? '',
        servers: same.map(({ id }) => id),
        isEverywhere: same.length === logs.length && logs.length > 1,
        isCommitted: same.some(({ standing }) => standing === 'committed'),
      });
    });
}

function aboutClients(
  name: 'locks' | 'watches',
  all: readonly ClientService[],
  words: PictureWords,
): readonly string[] {
  const about = (key: 'holds' | 'believes' | 'watches'): readonly string[] =>
    [...new Set(all.flatMap((one) => one[key]))].map((path) =>
      words[key]({
        path: withoutZeros(path),
        clients: all
          .filter((one) => one[key].includes(path))
          .map(({ client }) => clientText(client.label, words.client)),
      }),
    );
  return name === 'locks'
    ? [...about('holds').slice(0, 1), ...about('believes'), ...about('watches')]
    : about('watches');
}
