/** `npm run site`: writes `site/dist`, with the player and the article at its root, and the manual in `manual/`. */
import { execSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { articleFile } from '../scenarios/story/link/pageFile.ts';
import { deadLinksIn } from './deadLinks.ts';
import { isPicture, pageOf, pagesFrom } from './pages.ts';
import { type Words, words as english } from './words.ts';
import { words as chinese } from './zh-CN/words.ts';

const run = (command: string, cwd = '.') => execSync(command, { cwd, stdio: 'inherit' });

const [LOCK, INSTALLED] = ['site/package-lock.json', 'site/node_modules/.installed-lock.json'];
if (!existsSync(INSTALLED) || !readFileSync(INSTALLED).equals(readFileSync(LOCK))) {
  run('npm ci --ignore-scripts --no-audit --no-fund', 'site');
  cpSync(LOCK, INSTALLED);
}
// `npm run check` lacks the generator's types.
run('node node_modules/@typescript/native/bin/tsc -p site/.vitepress');

for (const folder of ['site/pages', 'site/dist']) rmSync(folder, { recursive: true, force: true });
const docs = readdirSync('docs', { recursive: true, encoding: 'utf8' })
  .map((name) => `docs/${name.replaceAll('\\', '/')}`)
  .filter((path) => !path.includes('/node_modules/'));
const pages = pagesFrom(['README.md', ...docs.filter((path) => path.endsWith('.md'))]);
for (const [page, text] of pages) {
  mkdirSync(dirname(`site/pages/${page}`), { recursive: true });
  writeFileSync(`site/pages/${page}`, text);
}
// VitePress bundles the pictures that a page shows. Those in `public` serve links to pictures.
for (const path of docs.filter(isPicture))
  for (const folder of ['site/pages', 'site/pages/public']) cpSync(path, `${folder}/${path}`);
// The check behind this warning spends ten seconds on zablab's sources.
process.env['VITE_CONFIG_NATIVE_IGNORE_WARNING'] = 'true';
run('node site/node_modules/vitepress/bin/vitepress.js build site');
// It finds its styles only at one depth, and no page links to it.
rmSync('site/dist/manual/404.html');

cpSync('dist/page', 'site/dist', { recursive: true });
/** Only the site's copy of the page has a manual to link to. */
function addTo(file: string, place: RegExp, html: string): void {
  const text = readFileSync(`site/dist/${file}`, 'utf8');
  if (!place.test(text)) throw new Error(`${file} has no place for the link to the manual`);
  writeFileSync(`site/dist/${file}`, text.replace(place, `$&${html}`));
}
const linkOf = ({ lang, readme, manual }: Words): string =>
  ` <a href="./manual/${pageOf(readme).replace(/md$/, 'html')}" lang="${lang}">${manual}</a>`;
for (const own of [english, chinese])
  addTo(articleFile(own.lang), /<p class="about">.*(?=<\/p>)/, ` ·${linkOf(own)}`);
addTo(
  'index.html',
  /<div id="lab"><\/div>/,
  `<footer id="manual">${linkOf(english)} ·${linkOf(chinese)}</footer><style>#manual { padding: 0.5rem; text-align: center }
#lab:has([data-screen="embed"], [data-screen="present"]) + #manual { display: none }</style>`,
);

const dead = deadLinksIn(resolve('site/dist/manual'));
for (const link of dead) console.error(`dead link in ${link}`);
if (dead.length > 0) process.exitCode = 1;
else console.log(`site/dist has the player, the article, and a manual of ${pages.size} pages`);
