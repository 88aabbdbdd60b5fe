/** The sentence that says what a violation has found: the server, and the expected and the found value. */
import { type LogRecord, type Zxid, zxidAsPair } from '../../model/index.ts';
import { claimNamed } from '../../model/properties/all.ts';
import { guardSentences } from '../../model/properties/guards/sentences.ts';
import { ruleNamesOf } from '../../model/properties/protection.ts';
import { thrownIn } from '../../model/ruleErrors.ts';
import { ASSERTION, type Failure, isOwn } from '../../scenarios/run/failure.ts';
import { logEntryOf } from '../../scenarios/run/logEntry.ts';
import { clientLabel } from '../../scenarios/run/narration/processes.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { valueText } from '../../scenarios/text/explanation.ts';
import { moment } from '../../scenarios/text/format.ts';
import type { Language, LocalText } from '../../scenarios/text/language.ts';
import { say } from '../../scenarios/text/message.ts';
import { propertyName } from '../../scenarios/text/property.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { valueText as valueInChinese } from '../../scenarios/text/zh-CN/explanation.ts';
import { translatedProperty } from '../../scenarios/text/zh-CN/records/all.ts';
import { translatedGuards } from '../../scenarios/text/zh-CN/records/guards.ts';
import type { TraceRow } from '../../sim/index.ts';
import {
  placeOfAssertion,
  say as sayOfViolation,
  type Values,
  withValuesOfRow,
} from '../argument/violation/scene.ts';
import { withZxids } from '../argument/violation/words.ts';
import type { PathToBreach } from '../explain/traceToBreach.ts';
import { wordsIn } from './damageView.ts';

type Found = Pick<PathToBreach, 'rows' | 'breach' | 'values'>;

export const serversOf = ({ run }: ResolvedScenario): readonly number[] =>
  run.ensemble.servers.map(({ id }) => id);

/** A user's own property has only its own message. */
export function headlineOf(scenario: ResolvedScenario, failure: Failure, found: Found): Required<LocalText> {
  const { property, message, atUs } = failure;
  const { rows, breach } = found;
  if (property === ASSERTION && message !== null) return headlineOfAssertion(scenario, message, rows);
  if (isOwn(failure)) return inEachLanguage(() => message ?? property);
  const values = withValuesOfRow(found.values, rows[breach.at(-1) ?? -1]);
  const record = recordOf(rows, Number(values['zxid']));
  return inEachLanguage((language) => {
    let isRead = true;
    const text = templateOf(property, values, language)?.replace(
      /\{(\w+)(:zxid)?\}/g,
      (_, key: string, form?: string) => {
        const value = values[key === 'entry' ? 'zxid' : key];
        isRead &&= value !== undefined;
        if (key === 'entry') return entryText(Number(value), record, language);
        // A property knows a client by its process, and a story by its number or name.
        const shown = key === 'client' ? clientLabel(scenario, Number(value)) : value;
        if (typeof shown === 'string') return withZxids(shown);
        const isZxid = form !== undefined || (values['field'] === 'zxid' && key !== 'server');
        return (language === 'en' ? valueText : valueInChinese)(isZxid ? 'zxid' : key, shown);
      },
    );
    return text !== undefined && isRead
      ? text
      : wordsIn(language).violated(moment(atUs), say(propertyName(property), language));
  });
}

/** An assertion says what should have been true. */
function headlineOfAssertion(
  scenario: ResolvedScenario,
  claim: string,
  rows: readonly TraceRow[],
): Required<LocalText> {
  const place = placeOfAssertion(rows, serversOf(scenario));
  const where = place && sayOfViolation('where', place);
  const thrown = thrownIn(claim);
  return inEachLanguage((language) => {
    const words = wordsIn(language);
    const what = thrown === undefined ? words.assertionFails(claim) : words.ruleThrows(thrown);
    return what + (where?.[language] ?? '');
  });
}

function templateOf(property: string, values: Values, language: Language): string | undefined {
  const { guard, what, why } = values as Partial<Record<string, string>>;
  const ofGuards: Partial<Record<string, string>> = language === 'en' ? guardSentences : translatedGuards;
  if (guard !== undefined) return ofGuards[ruleNamesOf(property, values)[0] ?? guard];
  const damage = (language === 'en' ? claimNamed : translatedProperty)(property)?.damage;
  const facts = { values, has: (key: string) => values[key] !== undefined, why: what ?? why ?? '' };
  return typeof damage === 'function' ? damage(facts) : damage;
}

function entryText(zxid: Zxid, record: LogRecord | undefined, language: Language): string {
  const label = record === undefined ? '' : logEntryOf(record).label;
  const type = record?.txn.type === 'service' ? record.txn.body.type : record?.txn.type;
  const isSession = type === 'createSession' || type === 'closeSession';
  const what = label === '' && isSession ? wordsIn(language)[type] : label;
  return what === '' ? zxidAsPair(zxid) : `${zxidAsPair(zxid)} (${what})`;
}

/** @returns Undefined unless all proposals with this zxid are the same transaction. */
export function recordOf(rows: readonly TraceRow[], zxid: Zxid): LogRecord | undefined {
  const [first, ...others] = rows
    .flatMap(({ kind, data }) => (kind === 'proposed' ? (data as { readonly record: LogRecord }).record : []))
    .filter((one) => one.zxid === zxid);
  return others.every(({ hash }) => hash === first?.hash) ? first : undefined;
}
