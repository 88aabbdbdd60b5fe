/** The files that threads load. */

const sources = { poolWorker: './poolWorker', codeThread: './code/codeThread' } as const;
/** Written out, because the package has only the files that another one names. */
const bundles = { poolWorker: './poolWorker.js', codeThread: './codeThread.js' } as const;

/** @returns The address of the built file, or under `npm run dev` that of its source. */
export function entryOfThread(name: keyof typeof sources): string {
  const extension = /\/search\/threadEntry(\.[jt]s)$/.exec(import.meta.url)?.[1];
  return new URL(extension === undefined ? bundles[name] : sources[name] + extension, import.meta.url).href;
}
