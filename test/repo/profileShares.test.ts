import { expect, it } from 'vitest';
import { sharesOf } from '../../bench/shares.ts';

const node = (id: number, path: string, functionName: string, children: number[] = []) => ({
  id,
  callFrame: {
    functionName,
    url: path && `file:///zablab/dist/${path}.js`,
    scriptId: '',
    lineNumber: 0,
    columnNumber: 0,
  },
  children,
});

it('a profile counts helpers for their callers, and leaves out the bare loop', () => {
  const nodes = [
    node(1, '', '(root)', [2, 7, 8]),
    node(2, 'sim/run', 'step', [3, 5, 6]),
    node(3, 'model/properties/integrity', 'observe', [4]),
    node(4, 'model/properties/chain', 'countUpTo'),
    node(5, 'sim/data/backlog', 'push'),
    node(6, 'model/server/server', 'copyServer'),
    node(7, 'bench/yardstick', 'pop'),
    node(8, '', '(garbage collector)'),
  ];
  const profile = { nodes, samples: [2, 3, 4, 5, 6, 7, 8], timeDeltas: [1, 1, 3, 2, 2, 50, 1] };
  expect(sharesOf({ ...profile, startTime: 0, endTime: 60 })).toEqual([
    ['property: integrity', 0.4],
    ['kernel', 0.3],
    ['copying', 0.2],
    ['garbage collection', 0.1],
  ]);
});
