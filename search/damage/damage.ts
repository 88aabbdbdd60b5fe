/** What a violation has damaged: a sentence that says what was lost or who disagrees, and where that can be seen. */
import { asServer, type LogRecord, type Zxid, zxidAsPair } from '../../model/index.ts';
import { claimNamed, isAbout } from '../../model/properties/all.ts';
import type { DamageKind } from '../../model/properties/harm.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import { ASSERTION, type Failure, isOwn } from '../../scenarios/run/failure.ts';
import { logEntryOf } from '../../scenarios/run/logEntry.ts';
import { clientLabel } from '../../scenarios/run/narration/processes.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { valueText } from '../../scenarios/text/explanation.ts';
import { moment } from '../../scenarios/text/format.ts';
import { say } from '../../scenarios/text/message.ts';
import { propertyName } from '../../scenarios/text/property.ts';
import { valueText as valueInChinese } from '../../scenarios/text/zh-CN/explanation.ts';
import type { Language, LocalText } from '../../scenarios/text/language.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { translatedProperty } from '../../scenarios/text/zh-CN/records/all.ts';
import { serverValuesOf } from '../explain/serverValues.ts';
import type { PathToBreach } from '../explain/traceToBreach.ts';
import { type Evidence, evidenceIn, evidenceOfValues, type Focus } from './evidence.ts';
import { wordsIn } from './damageView.ts';
import { guardSentences } from '../../model/properties/guards/sentences.ts';
import { translatedGuards } from '../../scenarios/text/zh-CN/records/guards.ts';

export interface Damage {
  readonly harm: DamageKind;
  readonly headline: Required<LocalText>;
  readonly focus: Focus;
  /** Whether the logs can show it. */
  readonly isInLogs: boolean;
  /** At the violation. */
  readonly evidence: Evidence;
}

export function damageOf(scenario: ResolvedScenario, failure: Failure, retraced: PathToBreach): Damage {
  const { rows, breach, values, run } = retraced;
  const { property } = failure;
  const ids = scenario.run.ensemble.servers.map(({ id }) => id);
  const numberAt = (key: string): number | null => (typeof values[key] === 'number' ? values[key] : null);
  const leader = numberAt('leader') ?? leaderIn(run, ids);
  const named = [
    numberAt('server'),
    ...listed(values['leaders']),
    numberAt('leader'),
    numberAt('peer'),
    ...breach.map((row) => rows[row]?.node),
    leader,
  ];
  const found = [...new Set(named)].filter((id): id is ProcessId => ids.some((one) => one === id));
  const [server = ids[0] ?? 0, other = ids.find((id) => id !== server) ?? server] = found;
  const zxid =
    [numberAt('zxid'), numberAt('found'), numberAt('acked'), numberAt('lastProcessedZxid')].find(
      (one) => one !== null && one > 0,
    ) ?? null;
  const record = zxid === null ? undefined : recordOf(rows, zxid);
  const label = record === undefined ? '' : logEntryOf(record).label;
  const focus: Focus = {
    kind: isAbout(property, 'trees') ? 'trees' : 'logs',
    servers: breach.length === 0 ? ids : [...new Set([server, other])],
    marked: zxid === null ? null : { zxid, label, isRemoved: isAbout(property, 'removal') },
  };
  const harm = claimNamed(property)?.harm ?? 'stuck';
  return {
    harm,
    isInLogs: harm === 'lost' || harm === 'disagree' || isAbout(property, 'lag'),
    headline: isOfInvariant(failure)
      ? headlineOfInvariant(failure)
      : sentenceOf(scenario, failure, values, record),
    focus,
    evidence: isOfInvariant(failure)
      ? evidenceOfValues(run, serverValuesOf(scenario, failure, run))
      : evidenceIn(run, focus),
  };
}

/** A program has a message and no finding. It sees no server, so the logs say more. */
const isOfInvariant = (failure: Failure): boolean =>
  isOwn(failure) && (failure.finding !== undefined || failure.message === null);

/** Its name says what should have been true. */
function headlineOfInvariant({ property, message, atUs }: Failure): Damage['headline'] {
  const claim = message === null ? property : `${property}: ${message}`;
  const said = (language: Language): string => wordsIn(language).violated(moment(atUs), claim);
  return { en: said('en'), 'zh-CN': said('zh-CN') };
}

/** A user's own property, or an assertion of the model, has only its own message. */
function sentenceOf(
  scenario: ResolvedScenario,
  failure: Failure,
  values: Values,
  record?: LogRecord,
): Damage['headline'] {
  const { property, message, atUs } = failure;
  return inEachLanguage((language) => {
    const words = wordsIn(language);
    // An assertion says what should have been true.
    if (property === ASSERTION && message !== null) return words.assertionFails(message);
    if (isOwn(failure)) return message ?? property;
    let isRead = true;
    const text = templateOf(property, values, language)?.replace(
      /\{(\w+)(:zxid)?\}/g,
      (_, key: string, form?: string) => {
        const value = values[key === 'entry' ? 'zxid' : key];
        isRead &&= value !== undefined;
        if (key === 'entry') return entryText(Number(value), record, language);
        // A property knows a client by its process, and a story by its number or name.
        const shown = key === 'client' ? clientLabel(scenario, Number(value)) : value;
        return (language === 'en' ? valueText : valueInChinese)(form ? 'zxid' : key, shown);
      },
    );
    return text !== undefined && isRead
      ? text
      : words.violated(moment(atUs), say(propertyName(property), language));
  });
}

type Values = PathToBreach['values'];

function templateOf(property: string, values: Values, language: Language): string | undefined {
  const { guard, what, why } = values as Partial<Record<string, string>>;
  const ofGuards: Partial<Record<string, string>> = language === 'en' ? guardSentences : translatedGuards;
  if (guard !== undefined) return ofGuards[what ?? guard];
  const damage = (language === 'en' ? claimNamed : translatedProperty)(property)?.damage;
  const facts = { values, has: (key: string) => values[key] !== undefined, why: what ?? why ?? '' };
  return typeof damage === 'function' ? damage(facts) : damage;
}

function entryText(zxid: Zxid, record: LogRecord | undefined, language: Language): string {
  const label = record?.zxid === zxid ? logEntryOf(record).label : '';
  const type = record?.txn.type === 'service' ? record.txn.body.type : record?.txn.type;
  const isSession = record?.zxid === zxid && (type === 'createSession' || type === 'closeSession');
  const what = label === '' && isSession ? wordsIn(language)[type] : label;
  return what === '' ? zxidAsPair(zxid) : `${zxidAsPair(zxid)} (${what})`;
}

const listed = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Of two, that of the later epoch. */
function leaderIn({ world }: ZabRun, ids: readonly ProcessId[]): ProcessId | null {
  const leaders = ids
    .flatMap((id) => asServer(world.stateOf(id)) ?? [])
    .filter(({ role }) => role.kind === 'leading');
  return leaders.toSorted((a, b) => b.acceptedEpoch - a.acceptedEpoch)[0]?.id ?? null;
}

/** @returns Undefined unless all proposals with this zxid are the same transaction. */
function recordOf(rows: readonly TraceRow[], zxid: Zxid): LogRecord | undefined {
  const [first, ...others] = rows
    .flatMap(({ kind, data }) => (kind === 'proposed' ? (data as { readonly record: LogRecord }).record : []))
    .filter((one) => one.zxid === zxid);
  return others.every(({ hash }) => hash === first?.hash) ? first : undefined;
}
