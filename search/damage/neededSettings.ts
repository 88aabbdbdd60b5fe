/** The unusual settings that a failure needs: the story is played again with the default of each. */
import { configurationOf, type EnsembleConfig } from '../../model/configuration/configuration.ts';
import { flagNames } from '../../model/configuration/flags.ts';
import { recoveryBoundMs, type StartArgument } from '../../model/index.ts';
import type { Moment, Plain } from '../../sim/index.ts';
import { type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import { type Budget, experiment, failing, type Replay } from '../../scenarios/run/experiment.ts';
import { savedEvents } from '../../scenarios/run/savedStates.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { duration } from '../../scenarios/text/format.ts';

export interface NeededSetting {
  /** As a story has it: `snapCount`, `initLimit × tickTime`. */
  readonly name: string;
  readonly value: string;
  readonly usual: string;
  /** A timeout in a story whose faults must hit a certain moment. Other times of its steps might do with the default. */
  readonly isTiming?: true;
}

const SETTINGS = [
  'snapCount',
  'commitLogCount',
  'snapshotSizeFactor',
  'counterMax',
  'cnxTimeout',
  'minNotificationInterval',
  'maxNotificationInterval',
  'maxTimeToWaitForEpoch',
  // A `reconfig` step says that itself.
  ...flagNames.filter((name) => name !== 'reconfigEnabled'),
] as const;

const LIMITS = ['initLimit', 'syncLimit'] as const;
type Limit = (typeof LIMITS)[number];

/** Gives the time between two steps a new length. */
type Stretch = (us: number) => number;

/** With longer timeouts a failure may come this many times initLimit later. */
const TIMEOUTS_LATER = 2;
/** The latest deadline, that of a write, allows for this many. It moves with the settings. */
const RECOVERIES = 2;
export const OTHER_SEEDS = ['a', 'b'];
const EVENTS_TIMES = 4;
const EVENTS_MORE = 60_000;

/** @param proof - `delays`: with the default, the failure must stay away with other delays, too. `whole`: and no property may be violated. */
export function neededSettings(
  run: RunDescription,
  { property, event }: Failure,
  budget: Budget,
  proof: 'once' | 'delays' | 'whole' = 'once',
): readonly NeededSetting[] {
  const { ensemble } = run;
  const usual = resolveScenario({ zablab: 3, ensemble: { servers: 3 }, steps: [{ at: '0s', start: 'all' }] })
    .run.ensemble;
  const [own, defaults] = [configurationOf(ensemble), configurationOf(usual)];
  const parts = checkingOnly(property);
  const hasDeadline =
    parts.properties?.[0]?.mood === 'eventually' && property !== propertyOfHarm('different-data');
  const eventsMax = event * EVENTS_TIMES + EVENTS_MORE;
  const checks = [{ property, parts }, ...(proof === 'whole' ? [{}] : [])];
  const seeds = proof === 'once' ? [] : OTHER_SEEDS;
  const passes = (change: (story: RunDescription) => RunDescription): boolean =>
    checks.every((options) => {
      // No saved state has another setting, so the replay first needs the events before the last one.
      const replay: Replay<RunDescription> = (story, left) =>
        failing(options)(story, Math.min(left + savedEvents(story), eventsMax));
      return experiment(run, change, { replay, budget, seeds }) === 'gone';
    });
  /** With longer timeouts, the steps of the story may have to be later, too. */
  const passesWith = (changes: Partial<EnsembleConfig>, stretches: readonly Stretch[] = []): boolean => {
    const changed = { ...run, ensemble: { ...ensemble, ...changes } };
    const config = configurationOf(changed.ensemble);
    const moreUs =
      1_000 *
      (hasDeadline
        ? RECOVERIES * recoveryBoundMs(config)
        : TIMEOUTS_LATER * config.initLimit * config.tickTime);
    return [...stretches, (us: number) => us].every((longer) =>
      passes(() => stretched(changed, longer, moreUs)),
    );
  };
  const limitMs = (of: EnsembleConfig, limit: Limit): number => of[limit] * of.tickTime;
  const stretchesOf = (limit: Limit): readonly Stretch[] =>
    stretchesFor(limitMs(ensemble, limit) * 1_000, limitMs(usual, limit) * 1_000);
  const unusual = LIMITS.filter((limit) => limitMs(usual, limit) !== limitMs(ensemble, limit));
  const { tickTime, initLimit, syncLimit } = usual;
  const needsLimits =
    unusual.length > 0 && passesWith({ tickTime, initLimit, syncLimit }, unusual.flatMap(stretchesOf));
  const alone = (needsLimits ? unusual : []).filter((limit) =>
    passesWith({ [limit]: Math.ceil(limitMs(usual, limit) / ensemble.tickTime) }, stretchesOf(limit)),
  );
  const limits = needsLimits && alone.length === 0 ? unusual : alone;
  // Any change ends a failure that needs the delays of one seed.
  const isTiming =
    limits.length > 0 &&
    ((!hasDeadline && property !== LEADERLESS) ||
      OTHER_SEEDS.every((seed) => passes((story) => ({ ...story, seed }))));
  return [
    ...limits.map((limit) => ({
      name: `${limit} × tickTime`,
      value: duration(limitMs(ensemble, limit) * 1_000),
      usual: duration(limitMs(usual, limit) * 1_000),
      ...(isTiming && { isTiming: true as const }),
    })),
    ...SETTINGS.filter((name) => own[name] !== defaults[name] && passesWith({ [name]: defaults[name] })).map(
      (name) => ({ name, value: String(own[name]), usual: String(defaults[name]) }),
    ),
    ...SETTINGS.flatMap((name) => {
      const files = run.steps.map(fileOf) as readonly (Partial<typeof own> | undefined)[];
      const value = files.map((file) => file?.[name] ?? own[name]).findLast((one) => one !== own[name]);
      const isNeeded =
        value !== undefined && value !== defaults[name] && passes(withInFiles({ [name]: defaults[name] }));
      return isNeeded ? { name, value: String(value), usual: String(defaults[name]) } : [];
    }),
  ];
}

type Step = RunDescription['steps'][number];

const startOf = ({ action }: Step) =>
  action.do === 'fault' && 'argument' in action.fault ? action.fault : null;

/** @returns The settings with which a step starts a server. */
const fileOf = (step: Step) => (startOf(step)?.argument as StartArgument | undefined)?.zooCfg;

const withInFiles =
  (settings: object) =>
  (run: RunDescription): RunDescription => ({
    ...run,
    steps: run.steps.map((step) => {
      const [start, file] = [startOf(step), fileOf(step)];
      if (start === null || file === undefined) return step;
      const argument = { ...(start.argument as object), zooCfg: { ...file, ...settings } } as Plain;
      return { ...step, action: { do: 'fault', fault: { ...start, argument } } };
    }),
  });

/** All times grow with the timeout; or only the waits for it, so that a fault still hits the same moment after it. */
const stretchesFor = (ownUs: number, usualUs: number): readonly Stretch[] => [
  (us) => Math.round((us * usualUs) / ownUs),
  (us) => Math.max(0, us + Math.floor(us / ownUs + NEARLY) * (usualUs - ownUs)),
];

/** A timeout begins at the last ping before a fault, so it ends up to this part earlier. */
const NEARLY = 0.2;

function stretched(run: RunDescription, longer: Stretch, moreUs: number): RunDescription {
  const times = [
    ...new Set(run.steps.flatMap(({ moment }) => (moment.kind === 'at' ? moment.us : []))),
  ].toSorted((a, b) => a - b);
  const later = new Map<number, number>();
  let [beforeUs, sumUs] = [0, 0];
  for (const us of times) {
    sumUs += longer(us - beforeUs);
    later.set(us, sumUs);
    beforeUs = us;
  }
  const moved = (moment: Moment): Moment =>
    moment.kind === 'every'
      ? { ...moment, us: longer(moment.us), fromUs: longer(moment.fromUs) }
      : { ...moment, us: moment.kind === 'at' ? (later.get(moment.us) ?? 0) : longer(moment.us) };
  return {
    ...run,
    steps: run.steps.map((step) => ({ ...step, moment: moved(step.moment) })),
    untilUs: Math.max(run.untilUs, longer(run.untilUs), sumUs) + moreUs,
  };
}
