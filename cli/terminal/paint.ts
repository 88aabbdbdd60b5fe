/** Colours, where Node finds that the stream shows them. No information is conveyed by colour alone. */
import { sealed } from './guard.ts';
import { type Output, type Style, STYLES } from './io.ts';

export interface Paint extends Readonly<Record<Style, (text: string) => string>> {
  readonly isColorSupported: boolean;
}

/** Only these colours reach the terminal; those in the text that is painted do not. */
export function paintFor({ styleText }: Pick<Output, 'styleText'>): Paint {
  const painter = (style: Style): Paint[Style] => {
    const [open = '', close = ''] = sealed(styleText?.(style, '|') ?? '|').split('|');
    // Bold and dim have the same end.
    const again = style === 'bold' || style === 'dim' ? close + open : open;
    return (text) => (open === '' ? text : open + text.replaceAll(close, again) + close);
  };
  const painters = Object.fromEntries(STYLES.map((style) => [style, painter(style)]));
  return { ...(painters as Pick<Paint, Style>), isColorSupported: painter('bold')('') !== '' };
}

/** The colour of a server. Red and bold are not used, because they have a meaning. */
export function paintServer(paint: Paint, server: number, text: string): string {
  const ofServers = [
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
  return (ofServers[(server - 1) % ofServers.length] ?? paint.cyan)(text);
}
