/** By default vitest begins with the largest files. A small one that takes minutes would then run alone at the end. */
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { runnable } from './withoutBrowser.ts';

const LONGEST =
  /\/full\/(?:install|bench|exec|execVerdicts|queue|everyOption|explored|search\/blame|cli\/repeat|apps\/conform\/real\/stories|browser\/(?:access|longLinks))\.test/;

const rank = ({ moduleId }: TestSpecification): number => (LONGEST.test(moduleId) ? 0 : 1);

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(await runnable(files))).toSorted((a, b) => rank(a) - rank(b));
  }

  /** Deals the files out in turn, so that each part of `--shard` has as many of the longest ones, and of each folder. */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {};
    return files
      .toSorted((a, b) => rank(a) - rank(b) || (a.moduleId < b.moduleId ? -1 : 1))
      .filter((_, place) => place % count === index - 1);
  }
}
