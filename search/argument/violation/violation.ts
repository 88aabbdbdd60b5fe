/** Explains a violation from the rule that it breaks: both values, the events that made the wrong one, and what is at stake. */
import { protectedBy, ruleNamesOf } from '../../../model/properties/protection.ts';
import type { Protected } from '../../../model/safetySteps.ts';
import type { LocalText } from '../../../scenarios/text/language.ts';
import { withDefences } from '../defences.ts';
import type { Argument, Step } from '../step.ts';
import { missingAt } from '../survival.ts';
import { commitOf, termAt, termsOf } from '../terms.ts';
import { findersByRule, usualFinders } from './finders.ts';
import { unanswered } from './ofClients.ts';
import { input, sender } from './ofDecisions.ts';
import { recordWith } from './ofTransactions.ts';
import { rulesInEnglish } from './rules.ts';
import { type Clue, type Finder, frameOf, lastRowOf, numberIn, type Scene, say } from './scene.ts';
import { rulesInChinese } from './zh-CN/rules.ts';

const CLUES_MAX = 3;

type Text = Required<LocalText>;

interface Violation {
  readonly property: string;
  readonly atUs: number;
  /** It names the server and both values. */
  readonly headline: Text;
}

const isRule = (name: string): name is keyof typeof rulesInEnglish => Object.hasOwn(rulesInEnglish, name);

/** @param names - The most exact one first. */
export function ruleNamed(names: readonly string[]): Text | undefined {
  const name = names.find(isRule);
  return name && { en: rulesInEnglish[name], 'zh-CN': rulesInChinese[name] };
}

function falseStep(scene: Scene, fails: Protected, finders: readonly Finder[]) {
  const found = finders.flatMap((finder) => finder(scene));
  const clues = found.length > 0 ? found : usualFinders.flatMap((finder) => finder(scene));
  const origins: readonly Clue[] = [...new Map(clues.map((clue) => [clue.text.en, clue])).values()].slice(
    0,
    CLUES_MAX,
  );
  const others = ['peer', 'leader', 'other', 'voter'].flatMap((key) => numberIn(scene.values, key) ?? []);
  const named = [...origins.flatMap(({ blames }) => blames ?? []), scene.server, ...others];
  return {
    fails,
    servers: [...new Set(named)].filter((id) => scene.servers.includes(id)),
    origins,
    rows: scene.breach.map(({ i }) => i),
    decisions: [],
  };
}

/** @returns Nothing unless the property is built in. */
export function argumentOfViolation(scene: Scene, { property, atUs, headline }: Violation): Argument {
  const names = ruleNamesOf(property, scene.values);
  const [rule, fails] = [ruleNamed(names), protectedBy(property, scene.values)];
  if (rule === undefined || fails === undefined) return [];
  const before = LOSSES.includes(property) ? ofLoss(scene) : [];
  const finders = names.map((name) => findersByRule.get(name)).find((listed) => listed !== undefined);
  const step: Step = {
    ...falseStep(scene, fails, finders ?? usualFinders),
    text: say('broken', { rule, atUs, headline }),
    stake: say('stake', { fails }),
  };
  return [...before, before.length > 0 ? { ...step, origins: [] } : step];
}

/** These fail where a committed transaction is missed, which can be long after the decision that has lost it. */
const LOSSES = [
  'nothing answered is lost',
  'leader completeness',
  'primary integrity',
  'truncation durability',
];

function ofLoss(scene: Scene): Argument {
  const { past, values } = scene;
  const server = numberIn(values, 'leader') ?? scene.server;
  const record = recordWith(scene, numberIn(values, 'zxid'));
  if (record === undefined || frameOf(scene, server) === undefined) return [];
  const terms = termsOf(past);
  const commit = commitOf(past, terms, record);
  const row = lastRowOf(scene);
  // A leader that commits too late has the transaction. It is a later leader that lacks it.
  const lacking =
    'newest' in values
      ? terms.findLast(({ epoch }) => epoch === values['newest'])
      : 'leader' in values
        ? termAt(terms, server, row)
        : undefined;
  return commit
    ? withDefences(past, missingAt({ past, terms, record, commit }, lacking?.server ?? server, row, lacking))
    : [];
}

/**
 * @param scene - Its breach is the input that a process could not handle.
 * @param claim - The sentence of the assertion.
 * @param thrown - The error, if a rule has thrown one where no assertion stands.
 */
export function argumentOfAssertion(scene: Scene, claim: string, thrown?: string): Argument {
  const [row] = scene.breach;
  if (row === undefined) return [];
  const isClient = !scene.servers.includes(row.node);
  const { server } = scene;
  return [
    {
      ...falseStep(
        scene,
        isClient ? 'clients' : 'progress',
        isClient ? [sender, (client) => unanswered(client).slice(0, 1)] : [input, sender],
      ),
      text:
        thrown === undefined
          ? say('asserts', { claim, row, server, isClient })
          : say('throws', { thrown, row, server }),
      stake: say('stakeOfAssertion', { isClient }),
    },
  ];
}
