/** The legend: only signs that occur in this run. */
import type { Cast } from '../trace/clusterState.ts';
import type { Occurrences } from '../trace/occurrences.ts';
import { type Look, looks } from '../look/palette.ts';
import type { Words } from '../words/words.ts';
import { badgeSvg } from './badgeSvg.ts';
import { type Family, signPaths, familyOf } from './messageLook.ts';
import type { Layers } from '../state/lab.ts';
import {
  EYE_PATH,
  ONE_WAY_PATH,
  PADLOCK,
  bracketsPath,
  CROWN_PATH,
  DISK_PATH,
  familyPaths,
  shapePath,
} from './shapes.ts';

export interface LegendGroup {
  readonly title: string;
  readonly entries: readonly LegendEntry[];
}

interface LegendEntry {
  /** SVG, made of our own paths alone. */
  readonly icon: string;
  readonly text: string;
}

type Entry = LegendEntry & { readonly isNeeded: boolean };

export function legendOf(cast: Cast, run: Occurrences, layers: Layers, words: Words): readonly LegendGroup[] {
  return [
    servers(cast, run, words),
    ...(layers.has('traffic') ? [messages(run, words.rooms.legend)] : []),
    others(cast, run, layers, words.rooms.legend),
  ].map(({ title, entries }) => ({
    title,
    entries: entries.filter(({ isNeeded }) => isNeeded),
  }));
}

interface Group {
  readonly title: string;
  readonly entries: readonly Entry[];
}

function servers({ servers: all, quorum }: Cast, { kinds, hasLateStart }: Occurrences, words: Words): Group {
  const look = (name: Look, isNeeded: boolean): Entry => ({
    icon: badgeSvg(name),
    text: words.looks[name],
    isNeeded,
  });
  const own = words.rooms.legend;
  const hasElection = kinds.has('roundStarted');
  const hasLeader = kinds.has('leaderStarts');
  const goesDown = kinds.has('kill') || kinds.has('powerOff') || kinds.has('exit');
  return {
    title: own.servers,
    entries: [
      look('LOOKING', hasElection),
      look('FOLLOWING', hasElection && quorum.voters.length > 1),
      { icon: crownIcon('open'), text: own.elected, isNeeded: hasLeader },
      { icon: crownIcon('full'), text: own.established, isNeeded: kinds.has('leaderEstablished') },
      { icon: crownIcon('deserted'), text: own.deserted, isNeeded: kinds.has('steppedDown') },
      look(
        'OBSERVING',
        all.some(({ isObserver }) => isObserver),
      ),
      look('STANDALONE', !hasElection),
      { icon: badgeSvg('FOLLOWING', 'hollow'), text: own.hollow, isNeeded: hasLeader },
      look('CRASHED', goesDown),
      look('PAUSED', kinds.has('pause')),
      look('ABSENT', hasLateStart),
      { icon: diskIcon, text: own.disk, isNeeded: kinds.has('diskFault') },
    ],
  };
}

function messages({ kinds, messages: types }: Occurrences, own: Words['rooms']['legend']): Group {
  const families = new Set<Family>([...types].map((type) => familyOf[type]));
  const family = (name: Family, sign: string, text: string): Entry => ({
    icon: messageIcon(name, sign),
    text,
    isNeeded: families.has(name),
  });
  return {
    title: own.messages,
    entries: [
      family('notification', '3', own.vote),
      family('discovery', '1', own.discovery),
      family('sync', 'plus', own.sync),
      family('newLeader', 'N', own.newLeader),
      family('broadcast', '', own.broadcast),
      family('client', 'set', own.client),
      family('quiet', '', own.quiet),
      { icon: fillIcon, text: own.filled, isNeeded: families.has('discovery') },
      { icon: heldIcon, text: own.held, isNeeded: kinds.has('messageHeld') },
      { icon: stuckIcon, text: own.stuck, isNeeded: kinds.has('linkCut') },
      { icon: lostIcon, text: own.lost, isNeeded: kinds.has('drop') },
    ],
  };
}

function others(
  { clients }: Cast,
  { kinds }: Occurrences,
  layers: Layers,
  own: Words['rooms']['legend'],
): Group {
  const hasElection = kinds.has('roundStarted');
  return {
    title: own.others,
    entries: [
      { icon: epochAndZxidIcon, text: own.epochAndZxid, isNeeded: layers.has('epochs') },
      ...(['proposed', 'committed'] as const).map((standing) => ({
        icon: cellIcon(`entry ${standing}`, 'x=1'),
        text: own[standing],
        isNeeded: layers.has('logs'),
      })),
      { icon: cellIcon('members active', '1–3'), text: own.voters, isNeeded: layers.has('members') },
      { icon: cellIcon('members pending', '1–5'), text: own.pendingVoters, isNeeded: layers.has('members') },
      { icon: ballotIcon, text: own.ownVote, isNeeded: hasElection },
      { icon: waitIcon, text: own.waits, isNeeded: hasElection },
      {
        icon: finalizeIcon,
        text: own.finalizes,
        isNeeded: kinds.has('finalizeWaitStarted'),
      },
      { icon: learnerLinkIcon, text: own.follows, isNeeded: kinds.has('learnerConnects') },
      { icon: slowIcon, text: own.slow, isNeeded: kinds.has('fault delay') },
      { icon: cutIcon, text: own.cut, isNeeded: kinds.has('linkCut') },
      { icon: oneWayIcon, text: own.oneWay, isNeeded: kinds.has('linkCut') },
      { icon: wallIcon, text: own.wall, isNeeded: kinds.has('linkCut') },
      { icon: hereIcon, text: own.here, isNeeded: layers.has('traffic') },
      { icon: selectedIcon, text: own.selected, isNeeded: true },
      { icon: clientIcon, text: own.clientMark, isNeeded: clients.length > 0 },
      {
        icon: sessionIcon,
        text: own.session,
        isNeeded: layers.has('sessions') && kinds.has('requestAnswered'),
      },
      { icon: padlockIcon('heldLock'), text: own.padlock, isNeeded: layers.has('locks') },
      { icon: padlockIcon('believedLock'), text: own.believed, isNeeded: layers.has('locks') },
      { icon: watchIcon, text: own.watch, isNeeded: layers.has('watches') },
    ],
  };
}

function icon(content: string, box = '-13 -13 26 26'): string {
  const [, , width = 1, height = 1] = box.split(' ').map(Number);
  const shape = width > 1.5 * height ? 'legendIcon wide' : 'legendIcon';
  return `<svg class="${shape}" viewBox="${box}" aria-hidden="true">${content}</svg>`;
}

const crownIcon = (crown: 'open' | 'full' | 'deserted'): string => {
  const look = crown === 'open' ? 'hollow' : '';
  return icon(
    `<g class="server thick crowned ${crown} ${look}" style="--fill:var(--leading-fill);--onFill:var(--leading-ink)">` +
      `<g transform="scale(.26)"><path class="body" d="${shapePath(looks.LEADING.shape, 40)}"/></g>` +
      `<path class="rim" transform="scale(.26)" d="${shapePath(looks.LEADING.shape, 40)}"/>` +
      `<path class="crown" transform="translate(0,4) scale(5.5)" d="${CROWN_PATH}"/></g>`,
  );
};

const colours: Readonly<Partial<Record<Family, string>>> = {
  notification: '--state:var(--looking-fill)',
  client: '--state:var(--quiet);--onState:var(--page)',
};

function messageIcon(family: Family, sign: string): string {
  const colour = colours[family] ?? '--state:var(--leading-fill);--onState:var(--leading-ink)';
  const path = signPaths[sign];
  const drawn =
    path === undefined
      ? `<text class="letter">${sign}</text>`
      : `<path class="sign" transform="scale(7)" d="${path}"/>`;
  return icon(
    `<g class="message ${family} filled" style="${colour}"><path class="envelope" d="${familyPaths[family]}"/>${drawn}</g>`,
    family === 'client' ? '-40 -20 80 40' : '-20 -20 40 40',
  );
}

const two = (left: string, right: string): string =>
  `<g transform="translate(-12,0) scale(.75)">${left}</g><g transform="translate(13,0) scale(.75)">${right}</g>`;

const fillIcon = icon(
  two(
    `<g class="message broadcast filled" style="--state:var(--leading-fill)"><path class="envelope" d="${familyPaths.broadcast}"/></g>`,
    `<g class="message broadcast empty" style="--state:var(--following-fill)"><path class="envelope" d="${familyPaths.broadcast}"/></g>`,
  ),
  '-26 -26 52 52',
);
const heldIcon = icon(
  '<g class="message held"><path class="disc" d="M0,-10A10,10 0 1 1 0,10A10,10 0 1 1 0,-10Z"/><path class="bars" d="M-3,-4V4M3,-4V4"/></g>',
);
const lostIcon = icon('<g class="message dropped"><path class="lost" d="M-8,-8L8,8M-8,8L8,-8"/></g>');
const cellIcon = (look: string, text: string, width = 64): string =>
  icon(
    `<g class="cell ${look}"><rect x="${-width / 2}" y="-13" width="${width}" height="26" rx="4"/><text>${text}</text></g>`,
    '-35 -15 70 30',
  );
const epochAndZxidIcon = cellIcon('fact', '2.7');
const sessionIcon = icon(
  '<circle class="timer session" r="9" pathLength="1" stroke-dasharray="0.7 2" transform="rotate(-90)"/>',
);
const padlockIcon = (look: string): string =>
  icon(
    `<g class="${look}"><g class="padlock"><path class="body" d="${PADLOCK.body}"/><path class="shackle" d="${PADLOCK.shackle}"/></g></g>`,
    '-20 -20 40 40',
  );
const watchIcon = icon(
  `<g class="tie watches"><path class="line" d="M-24,0H24"/><path class="eye" d="${EYE_PATH}"/></g>`,
  '-24 -13 48 26',
);
const waitIcon = icon(
  '<circle class="timer" r="9" pathLength="1" stroke-dasharray="0.65 2" transform="rotate(-90)"/>',
);
const finalizeIcon = icon(
  '<circle class="timer finalize" r="9" pathLength="1" stroke-dasharray="0.4 2" transform="rotate(-90)"/>',
);
const oneWayIcon = icon(
  `<path class="cross oneWay" transform="translate(8,0)" d="${ONE_WAY_PATH}"/>`,
  '-18 -13 36 26',
);
const wallIcon = icon('<path class="wall" d="M-9,0H9"/>');
const hereIcon = icon('<path class="focusLane" d="M-12,0H6"/><path class="focusHead" d="M12,0L2,-6V6Z"/>');
const selectedIcon = icon(`<g class="selected"><path class="brackets" d="${bracketsPath(10)}"/></g>`);
const stuckIcon = icon(
  `<g class="message notification stuck" transform="scale(.7)" style="--state:var(--looking-fill)"><path class="envelope" d="${familyPaths.notification}"/></g>`,
);
const ballotIcon = cellIcon('place filled', '1', 26);
const learnerLinkIcon = icon('<path class="learnerLink following" d="M-13,0H13"/>');
const slowIcon = icon('<path class="link slow" d="M-13,0H13"/>');
const cutIcon = icon('<path class="link cut" d="M-13,0H13"/><path class="cross" d="M-6,-6L6,6M-6,6L6,-6"/>');
const diskIcon = icon(`<g class="disk"><circle r="12"/><path transform="scale(7)" d="${DISK_PATH}"/></g>`);
const clientIcon = icon(
  '<g class="client"><rect x="-8" y="-8" width="16" height="12" rx="2"/><path class="desk" d="M-11,8H11"/></g>',
);
