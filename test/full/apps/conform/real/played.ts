import { zablab } from '../../../../cli/terminal.ts';

export const DEBIAN = '/usr/share/java/zookeeper.jar';

interface PlayedStory {
  readonly story: string;
  readonly answer: 'agrees' | 'differs' | 'unplayed';
  readonly text: string;
  readonly difference: { readonly about: string } | null;
  readonly race: { readonly thread: string } | null;
  readonly harmVerdict: string | null;
  readonly harms: readonly { readonly name: string; readonly text: string }[];
  readonly helps: readonly { readonly kind: string }[];
}

export async function played(words: readonly string[], directory = process.cwd(), real = DEBIAN) {
  const { code, out, err } = await zablab(['conform', ...words, '--real', real, '--json'], {
    directory,
    env: process.env,
  });
  if (out === '') throw new Error(err);
  return {
    code,
    ...(JSON.parse(out) as { stories: readonly PlayedStory[]; counts: Record<string, number> }),
  };
}
