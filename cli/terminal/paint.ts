/** Colours, if the stream is a terminal that supports them. No information is conveyed by colour alone. */
import pc from 'picocolors';
import type { Io, Output } from './io.ts';

export type Paint = ReturnType<typeof pc.createColors>;

/** NO_COLOR turns colours off, FORCE_COLOR turns them on; by default only terminals get them. */
export function paintFor(output: Output, env: Io['env']): Paint {
  return pc.createColors(wantsColour(output, env));
}

function wantsColour(output: Output, env: Io['env']): boolean {
  if ((env['NO_COLOR'] ?? '') !== '') return false;
  const forced = env['FORCE_COLOR'] ?? '';
  if (forced !== '') return forced !== '0';
  return output.isTTY && env['TERM'] !== 'dumb';
}

/** The colour of a server. Red and bold are not used, because they have a meaning. */
export function paintServer(paint: Paint, server: number, text: string): string {
  const colours = [
    paint.cyan,
    paint.magenta,
    paint.yellow,
    paint.blue,
    paint.green,
    paint.cyanBright,
    paint.magentaBright,
    paint.yellowBright,
    paint.blueBright,
    paint.greenBright,
  ];
  if (server < 1) return paint.dim(text);
  return (colours[(server - 1) % colours.length] ?? paint.cyan)(text);
}
