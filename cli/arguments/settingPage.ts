/** `zablab help tickTime`, `initLimit` and `syncLimit`: what the setting times, and a story whose outcome it decides. */
import type { Language } from '../../scenarios/text/language.ts';
import type { Page } from './helpPages.ts';
import { chinese } from './zh-CN/settingPage.ts';

export const english = {
  headings: { effects: 'What it decides', stories: 'Stories that show it' },
  tickTime: {
    title:
      "the length of a tick in milliseconds, the unit of ZooKeeper's timeouts. The default of a story is 2000, as in the sample zoo.cfg.",
    effects: [
      'The leader pings its followers twice a tick, and checks once a tick that it still has a quorum.',
      'initLimit and syncLimit count ticks, so both timeouts grow with tickTime.',
      'By default, a session timeout is at least 2 and at most 20 ticks.',
      "An election's wait of 200 ms for a better vote does not depend on tickTime.",
    ],
    stories: {
      'zablab run failover-time':
        'the leader loses power: its followers give up after 5 silent ticks, or 10 s',
      'zablab run failover-time --set tickTime=1800': 'with a shorter tick, they give up after 9 s',
    },
  },
  initLimit: {
    title:
      'how many ticks a follower has to connect to a new leader and to copy its data. The default of a story is 10, as in the sample zoo.cfg.',
    effects: [
      'The leader drops a follower that is not synchronised in time, and the follower looks for a leader again.',
      'An elected leader gives up if no quorum is synchronised in time, and a new election begins.',
      'Too low: a follower that needs a large snapshot may never join.',
      'Too high: if the elected leader falls silent before it is established, the next election comes late.',
    ],
    stories: {
      'zablab run slow-snapshot': 'a snapshot takes 3 s, but 4 ticks are only 2 s: the leader gives up',
      'zablab run slow-snapshot --set initLimit=8': 'with 4 s, the follower joins at the first attempt',
    },
  },
  syncLimit: {
    title:
      'for how many ticks a leader and a synchronised follower wait for each other. The default of a story is 5, as in the sample zoo.cfg.',
    effects: [
      'A follower that hears nothing from its leader for that long begins an election.',
      'The leader drops a follower that is silent, or does not acknowledge a proposal, for that long. Without a quorum, the leader steps down.',
      'Too low: a pause of the garbage collector or a slow fsync causes an election.',
      "Too high: if the leader's machine dies, writes stop for about that long.",
    ],
    stories: {
      'zablab run failover-time':
        'the leader loses power: its followers give up after 5 silent ticks, or 10 s',
      'zablab run failover-time --set syncLimit=6': 'with one more tick, they give up after 12 s',
      'zablab run slow-fsync': 'an fsync takes 4 s, but 5 ticks are only 2.5 s: the leader steps down',
    },
  },
};

const SETTINGS = ['tickTime', 'initLimit', 'syncLimit'] as const;

/** @returns Null if the word is none of these settings, in whatever case. */
export function settingPage(word: string, language: Language): Page | null {
  const setting = SETTINGS.find((name) => name.toLowerCase() === word.toLowerCase());
  if (setting === undefined) return null;
  const { headings, [setting]: words } = language === 'en' ? english : chinese;
  const sections = [
    { heading: headings.effects, rows: words.effects.map((effect) => ['-', effect] as const) },
    { heading: headings.stories, rows: words.stories },
  ];
  return { command: setting, title: words.title, sections };
}
