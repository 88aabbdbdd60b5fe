/** Why a story misses the user's own expectation or claim: it is played again without each of its settings, faults and known bugs. */
import {
  resolveScenario,
  type RunDescription,
  type Scenario,
  ScenarioError,
  writeSteps,
} from '../../api/index.ts';
import { fixesIn, openBugsIn } from '../../scenarios/story/resolve/fixes.ts';
import { duration } from '../../scenarios/text/format.ts';
import { withoutThens } from '../../search/shrink/moments.ts';
import { verbOf, withEnsemble } from '../../search/shrink/parts.ts';
import { withFixed } from '../../search/subjects/accepting.ts';
import type { FailureRecord } from '../output/report/record.ts';
import { recordMessage } from '../output/report/texts.ts';
import type { Context } from '../terminal/context.ts';
import { shortBugText } from '../../scenarios/text/bugs.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { type Outage, outagesOf } from '../../scenarios/run/outages/outages.ts';
import { serverAt } from '../../scenarios/run/serverFacts.ts';
import { neededForQuorum } from '../../model/configuration/quorum.ts';

type Trial = readonly [part: string, without: Scenario];

/** For all trials together. */
const EVENTS_MAX = 600_000;
/** A `zoo.cfg` must have these, so they get the values of ZooKeeper's sample file. */
const USUAL: Readonly<Record<string, string>> = {
  tickTime: 'tickTime=2000',
  initLimit: 'initLimit=10',
  syncLimit: 'syncLimit=5',
};
/** Without these, it would be another story. */
const OF_STORY = ['servers', 'spare', 'clients', 'zooCfg', 'myid', 'firstLeader', 'fixes', 'reconfigEnabled'];

function withoutSettings(story: Scenario): readonly Trial[] {
  const { zooCfg = [] } = story.ensemble;
  const files = [zooCfg].flat().map((text) => text.split('\n').map((line) => line.trim()));
  const edited = (edit: (line: string) => string): Scenario => {
    const texts = files.map((lines) => lines.map(edit).join('\n'));
    return withEnsemble(story, { zooCfg: typeof zooCfg === 'string' ? texts[0] : texts });
  };
  const lines = [...new Set(files.flat())];
  const groups = lines.filter((line) => line.startsWith('group.'));
  return [
    ...lines.flatMap((line): readonly Trial[] => {
      const [key = ''] = line.split(/[\s=:]/);
      const usual = key.startsWith('server.') ? line.replace(':observer', '') : (USUAL[key] ?? '');
      if (usual === line || OF_STORY.includes(key) || groups.includes(line)) return [];
      return [[line, edited((one) => (one === line ? usual : one))]];
    }),
    ...(groups.length > 1
      ? [[groups.join(' '), edited((one) => (/^(?:group|weight)\./.test(one) ? '' : one))] as const]
      : []),
    ...Object.entries(story.ensemble)
      .filter(([key, value]) => value !== undefined && !OF_STORY.includes(key))
      .map(
        ([key, value]): Trial => [
          `${key}: ${JSON.stringify(value).replaceAll('"', '')}`,
          withEnsemble(story, { [key]: undefined }),
        ],
      ),
  ];
}

/** Keeps the place of a step that is left out, because places tell the user's steps from added ones. */
const NOTHING = { at: '0s', heal: 'all', optional: true } as const;

/** @param andLater - Also leaves out the later faults. */
function withoutFaults(story: Scenario, andLater: boolean): readonly Trial[] {
  const { steps } = withoutThens(story);
  // Without a start or a request, there would be nothing to judge.
  const faults = steps.filter(
    (step) => !['start', 'expect'].includes(verbOf(step)) && !JSON.stringify(step).includes('"path":'),
  );
  return faults.map((fault, index) => {
    const gone = faults.slice(index, andLater ? undefined : index + 1);
    const text = writeSteps({ steps: [fault] })
      .join(' ')
      .slice(2);
    return [
      text,
      { ...story, steps: [...gone.map(() => NOTHING), ...steps.filter((step) => !gone.includes(step))] },
    ];
  });
}

/** @param events - Of one run. @returns Nothing if the trials would take too long. */
export async function neededParts(
  given: Scenario,
  events: number,
  passes: (story: Scenario) => boolean | Promise<boolean>,
  context: Context,
): Promise<Pick<FailureRecord, 'condition' | 'toAccept'>> {
  const { run } = resolveScenario(given);
  const story = { ...given, until: duration(run.untilUs) };
  let left = EVENTS_MAX;
  async function passing(trials: readonly Trial[]): Promise<readonly string[]> {
    const parts = [];
    for (const [part, without] of trials)
      if ((left -= events) > 0 && isValid(without) && (await passes(without))) parts.push(part);
    return parts;
  }
  if (events * story.steps.length > EVENTS_MAX || (await passes(story))) return {};
  const settings = await passing(withoutSettings(story));
  const steps = await passing(withoutFaults(story, false));
  const from = steps.length > 0 ? null : ((await passing(withoutFaults(story, true))).at(-1) ?? null);
  const suspects = [...fixesIn(run), ...openBugsIn(run)];
  const isOfBug = suspects.length > 0 && (await passes(withFixed(story, ['all'])));
  const bugs = (await passing(isOfBug ? suspects.map((bug) => [bug, withFixed(story, [bug])]) : [])).slice(
    0,
    1,
  );
  const quorum = missingQuorum(run, context);
  if ((bugs[0] ?? settings[0] ?? steps[0] ?? from) === null) return { condition: quorum[0] ?? null };
  const bug = bugs[0] === undefined ? null : shortBugText(bugs[0], context.language);
  return {
    condition: [
      ...quorum,
      context.text(recordMessage('record.passesWithout', { bug, settings, steps, from })),
    ].join(' · '),
    ...(bug !== null && { toAccept: { bugs, before: story.ensemble.fixes ?? [] } }),
  };
}

/** @returns Who had a vote when the longest outage began, if it lacked a majority. No trial shows that there is one voter too many. */
function missingQuorum(run: RunDescription, context: Context): readonly string[] {
  const playedUntil = (untilUs: number) =>
    playStory({ run: { ...run, untilUs } }, { parts: { isUnchecked: true }, eventsMax: EVENTS_MAX }).run;
  const lengthOf = ({ fromUs, untilUs }: Outage): number => (untilUs ?? run.untilUs) - fromUs;
  const [longest] = outagesOf(playedUntil(run.untilUs)).outages.toSorted((a, b) => lengthOf(b) - lengthOf(a));
  if (longest === undefined || longest.withoutQuorumUs === 0) return [];
  const { world } = playedUntil(longest.fromUs);
  const quorum = world.ids
    .flatMap((id) => serverAt(world.states(), id)?.config.membership ?? [])
    .toSorted((a, b) => b.version - a.version)[0]?.quorum;
  if (quorum?.kind !== 'majority') return [];
  return [
    context.text(recordMessage('record.quorum', { voters: quorum.voters, needed: neededForQuorum(quorum) })),
  ];
}

function isValid(story: Scenario): boolean {
  try {
    resolveScenario(story);
    return true;
  } catch (error) {
    if (error instanceof ScenarioError) return false;
    throw error;
  }
}
