/** `npm test` needs only Node. On a machine without a browser it runs the other tests, and says so. In CI, a missing browser fails. */
import type { TestSpecification } from 'vitest/node';

/** Read before `environment.ts` removes them. */
const { CI = '', ZABLAB_LANG, LC_ALL, LANG } = process.env;

const notice = (files: number): string =>
  (ZABLAB_LANG ?? LC_ALL ?? LANG ?? '').startsWith('zh')
    ? `未运行：test/browser 中的 ${files} 个文件，因为无法启动浏览器。请安装 Chrome 或 Chromium，或把 ZABLAB_BROWSER 设为浏览器的路径。`
    : `Not run: ${files} of the files in test/browser, because no browser starts. Install Chrome or Chromium, or set ZABLAB_BROWSER to its path.`;

export async function runnable(files: TestSpecification[]): Promise<TestSpecification[]> {
  const others = files.filter(({ moduleId }) => !/\/test\/browser\/[^/]+$/.test(moduleId));
  if (CI !== '' || others.length === files.length) return files;
  const { launchBrowser } = await import('../../bench/browser/launch.ts');
  const browser = await launchBrowser().catch(() => null);
  await browser?.close();
  if (browser !== null) return files;
  process.once('exit', () => console.log(notice(files.length - others.length)));
  return others;
}
