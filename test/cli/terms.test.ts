import { expect, it } from 'vitest';
import { termExplainer } from '../../cli/terminal/language/zh-CN/terms.ts';

it('puts the English term after the Chinese one where an output first mentions it', () => {
  const explain = termExplainer();
  expect(explain('3 有法定人数，法定人数是 2')).toBe('3 有法定人数（quorum），法定人数是 2');
  expect(explain('纪元 1 有法定人数')).toBe('纪元（epoch）1 有法定人数');
});

it('adds nothing where the text has the term', () => {
  const explain = termExplainer();
  expect(explain('法定人数（quorum）')).toBe('法定人数（quorum）');
  expect(explain('法定人数')).toBe('法定人数');
});
