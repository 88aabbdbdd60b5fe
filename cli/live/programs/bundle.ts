/**
 * Compiles a module of the user and all that it imports into the body of one async function. Each run calls that function
 * again, so runs share no variables, not even those of packages.
 */
import { createHash } from 'node:crypto';
import { readFileSync, realpathSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { basename, dirname, extname, resolve } from 'node:path';
import type { BuildFailure, Loader, Plugin, PluginBuild } from 'esbuild';
import { InputError } from '../../terminal/errors.ts';
import { joinShown, oneLine } from '../../terminal/oneLine.ts';
import { isPlace } from './importMeta.ts';
import { asText } from '../../../scenarios/story/syntax/decode.ts';

export interface Program {
  /** As typed. */
  readonly shown: string;
  readonly path: string;
}

export interface Bundle extends Program {
  /** Has the parameters `require`, `__zablabExports`, which it calls with the exports of the module, and `__zablabMetaOf`. */
  readonly code: string;
  /** Its source map, in which the module is named `entry`. */
  readonly map: string;
  readonly entry: string;
  /** The paths of all files in it. */
  readonly files: readonly string[];
  /** The entries of zablab that it imports. */
  readonly ownImports: readonly string[];
  /** Of the contents of these files. */
  readonly hash: string;
}

const target = `node${process.versions.node}`;
const loaderOf = (path: string): Loader =>
  /\.[cm]?ts$/i.test(path) ? 'ts' : extname(path) === '.tsx' ? 'tsx' : 'js';

/** Modules of Node, native addons and zablab are not bundled. A program can import zablab also where it is not installed. */
const leftToNode = (ownImports: Set<string>): Plugin => ({
  name: 'node-module',
  setup(build) {
    build.onResolve({ filter: /^[^./]|\.node$/ }, ({ path, resolveDir, namespace }) => {
      if (namespace === 'node-module') return { path, external: true };
      const isOwn = /^zablab(?:\/|$)/.test(path);
      if (isOwn) ownImports.add(path);
      if (isOwn || isBuiltin(path)) return { path, namespace: 'node-module' };
      return /^\.\.?\/.*\.node$/.test(path)
        ? { path: resolve(resolveDir, path), namespace: 'node-module' }
        : null;
    });
    build.onLoad({ filter: /^/, namespace: 'node-module' }, ({ path }) => ({
      contents: `module.exports = require(${JSON.stringify(path)});`,
    }));
  },
});

/** @returns The files of the packages that a source passes to `resolve`. Node can find only those of `require` for another file. */
async function packagesIn(source: string, path: string, build: PluginBuild): Promise<Record<string, string>> {
  const packages: Record<string, string> = {};
  for (const [, name = ''] of source.matchAll(/\bresolve\(\s*['"`]([\w@#][^'"`\s]*)['"`]\s*\)/g)) {
    if (isPlace(name)) continue;
    const found = await build.resolve(name, { kind: 'import-statement', resolveDir: dirname(path) });
    if (found.namespace === 'file') packages[name] = found.path;
  }
  return packages;
}

/** In a bundle, each file would take itself for the bundle. */
const ownPaths: Plugin = {
  name: 'own-paths',
  setup(build) {
    build.onLoad({ filter: /\.[cm]?[jt]sx?$/, namespace: 'file' }, async ({ path }) => {
      const source = asText(readFileSync(path));
      if (!/import\.meta|__dirname|__filename/.test(source)) return null;
      const known = [path, await packagesIn(source, path, build)].map((value) => JSON.stringify(value));
      const define = {
        'import.meta': '__zablabMeta',
        __filename: JSON.stringify(path),
        __dirname: JSON.stringify(dirname(path)),
      };
      const options = {
        define,
        banner: `var __zablabMeta = __zablabMetaOf(${known.join(', ')});`,
        loader: loaderOf(path),
        sourcefile: basename(path),
        sourcemap: 'inline',
      } as const;
      // The bundler reports a mistake in the file with its place.
      const result = await build.esbuild.transform(source, options).catch(() => null);
      return result === null ? null : { contents: result.code, loader: 'js' };
    });
  },
};

/** @throws InputError about the first mistake in a file. */
export async function bundleOf({ shown, path: given }: Program): Promise<Bundle> {
  const { build } = await import('esbuild');
  const path = realpathSync(given);
  const [folder, entry] = [dirname(path), basename(path)];
  const ownImports = new Set<string>();
  const contents = `import * as all from ${JSON.stringify(`./${entry}`)}; __zablabExports(all);`;
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: folder },
    absWorkingDir: folder,
    outfile: 'bundle.js',
    write: false,
    bundle: true,
    // Only this format has `await` at the top level. The bundle has no imports and no exports.
    format: 'esm',
    banner: { js: '"use strict";' },
    define: { 'import.meta': '{}' },
    supported: { 'dynamic-import': false },
    platform: 'node',
    target,
    keepNames: true,
    // A package that says it has no side effects may still have some.
    ignoreAnnotations: true,
    sourcemap: 'external',
    sourcesContent: false,
    metafile: true,
    logLevel: 'silent',
    plugins: [leftToNode(ownImports), ownPaths],
  }).catch((error: unknown) => {
    throw loadError(error, shown);
  });
  const textOf = (name: string): string =>
    outputFiles.find((file) => basename(file.path) === name)?.text ?? '';
  const files = Object.keys(metafile.inputs)
    .filter((name) => !/^(?:<|node-module:)/.test(name))
    .map((name) => resolve(folder, name.replace(/ with \{.*$/, '')));
  const hash = createHash('sha256');
  for (const file of files) hash.update(readFileSync(file, 'latin1').replaceAll('\r\n', '\n'));
  const [code, map] = [textOf('bundle.js'), textOf('bundle.js.map')];
  return {
    shown,
    path,
    code,
    map,
    entry,
    files,
    ownImports: [...ownImports],
    hash: hash.digest('hex').slice(0, 16),
  };
}

function loadError(error: unknown, shown: string): unknown {
  const [first] = (error as Partial<BuildFailure>).errors ?? [];
  if (first === undefined) return error;
  const { location, text } = first;
  const isPlaced = location !== null && !location.file.startsWith('<');
  const path = isPlaced
    ? `${joinShown(dirname(shown), location.file)}:${location.line}:${location.column + 1}`
    : shown;
  return new InputError({ id: 'wrong.programLoad', params: { path, why: oneLine(text) } });
}

/** Whether a source has a story and a claim. */
export const looksLikeInvariant = (source: string): boolean =>
  /\bstory\b/.test(source) &&
  /\b(?:claims?|always)\s*[:=,}(]|\b(?:never|sometimes|atEnd|within)\s*[:(]/.test(source);

/** Reads a script without running it. @returns Whether it has a default export or those of an invariant, and what it imports. */
export async function outlineOf(path: string): Promise<{ hasSubject: boolean; imports: readonly string[] }> {
  const { build } = await import('esbuild');
  const imports: string[] = [];
  const noted: Plugin = {
    name: 'noted',
    setup: (own) =>
      own.onResolve({ filter: /^/ }, ({ path: name, kind }) => {
        if (kind === 'entry-point') return null;
        imports.push(name);
        return { external: true };
      }),
  };
  const options = { write: false, bundle: true, format: 'esm', metafile: true, logLevel: 'silent' } as const;
  const result = await build({ ...options, entryPoints: [path], platform: 'node', plugins: [noted] }).catch(
    () => null,
  );
  const source = result?.outputFiles[0]?.text ?? asText(readFileSync(path));
  const [input] = Object.values(result?.metafile.inputs ?? {});
  const [output] = Object.values(result?.metafile.outputs ?? {});
  // Of CommonJS, and of a file with a mistake, only the text says it.
  const hasDefault =
    input?.format === 'esm'
      ? output?.exports.includes('default') === true
      : /^\s*(?:(?:module\.exports|exports\.default)\s*=|export\s*=)/m.test(source) ||
        (result === null && /^\s*export\s+default\b/m.test(source));
  const isExported = (name: string): boolean =>
    input?.format === 'esm'
      ? output?.exports.includes(name) === true
      : new RegExp(`^\\s*(?:(?:module\\.)?exports\\.|export\\s+(?:const|function)\\s+)${name}\\b`, 'm').test(
          source,
        );
  // A test has these words, too, but exports nothing.
  const hasExport = input?.format === 'esm' ? (output?.exports.length ?? 0) > 0 : isExported('\\w+');
  return { hasSubject: hasDefault || (hasExport && looksLikeInvariant(source)), imports };
}
