/** The page that `--out` writes beside the logs, for a reader who does not have zablab. */
import { inHex } from '../../../apps/conform/lockstep/packets.ts';
import { say } from '../../../api/message.ts';
import { moment } from '../../../scenarios/text/format.ts';
import { zxidAsHex } from '../../../model/index.ts';
import { withZxidsAs } from '../../../scenarios/text/narration/words.ts';
import type { ZooKeeper } from '../../real/installation.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { type Played, sentencesOf } from './realReport.ts';
import { playMessage } from './realTexts.ts';

const STEPS_SHOWN = 40;

/** In a block of code, users' text stays text. */
const block = (lines: readonly string[]): string => lines.map((line) => `    ${oneLine(line)}`).join('\n');

/** @param again - The words after `zablab`, for the folder of the page. */
export function bugReport(
  played: Played,
  found: ZooKeeper,
  again: readonly string[],
  context: Context,
): string {
  const { steps, ends } = played.script;
  const { told, result } = withZxidsAs(zxidAsHex, () => ({
    told: steps.map((step) => `${moment(step.atUs).padStart(9)}  ${say(step, context.language)}`),
    result: sentencesOf({ ...played, outcome: outcomeInHex(played) }).map(([said]) => context.text(said)),
  }));
  const blocks = {
    result: block(result),
    steps: block(told.length > STEPS_SHOWN ? [...told.slice(0, STEPS_SHOWN), '…'] : told),
    command: block([shellWords(['zablab', ...again])]),
  };
  return `${context.text(playMessage('real.page', { ...found, ...blocks, servers: ends.size }))}\n`;
}

/** Packets and logs are compared as text, so their zxids are no longer numbers. */
function outcomeInHex({ outcome }: Played): Played['outcome'] {
  if (!('compared' in outcome)) return outcome;
  const hex = <Value>(value: Value) => (typeof value === 'string' ? inHex(value) : value);
  const { difference: one, before } = outcome;
  const sides = one && { ...one, recorded: hex(one.recorded), simulated: hex(one.simulated) };
  const harms = outcome.harms.map((harm): typeof harm =>
    'values' in harm ? { ...harm, values: [hex(harm.values[0]), hex(harm.values[1])] } : harm,
  );
  const difference = sides && { ...sides, field: inHex(sides.field) };
  return { ...outcome, harms, difference, before: before.map(inHex) };
}
