/** Why a quorum did not recover although its faults had ended. */
import { expect, it } from 'vitest';
import { fuzzCase } from '../../api/index.ts';

it('TCP may wait for minutes after a packet was lost several times', () => {
  const { verdict } = fuzzCase({ profile: 'sessions' }, 'hundred/73219');
  expect(verdict).toEqual({
    kind: 'unrecoverable',
    because: { id: 'fuzz.lostPacket', params: { from: 4, to: 5, seconds: 132 } },
  });
});
