/** Bitnami's image exits if TLS or SASL between the servers lacks a variable. */
import { expect, it } from 'vitest';
import { readConfiguration } from '../../../apps/diagnose/configuration/readConfiguration.ts';

const TLS = { ZOO_TLS_QUORUM_ENABLE: 'yes', ZOO_TLS_QUORUM_KEYSTORE_FILE: '/k' };
const SASL = {
  ZOO_ENABLE_QUORUM_AUTH: 'yes',
  ZOO_QUORUM_LEARNER_USER: 'a',
  ZOO_QUORUM_LEARNER_PASSWORD: 'x',
  ZOO_QUORUM_SERVER_USERS: 'a,b',
};

it.each([
  ['TLS with both stores', { ...TLS, ZOO_TLS_QUORUM_TRUSTSTORE_FILE: '/t' }, []],
  ['TLS without a trust store', TLS, ['failure variableMissing']],
  ['SASL with a password for each user', { ...SASL, ZOO_QUORUM_SERVER_PASSWORDS: 'x,y' }, []],
  ['SASL with too few passwords', { ...SASL, ZOO_QUORUM_SERVER_PASSWORDS: 'x' }, ['failure unpaired']],
  ['SASL without users', { ZOO_ENABLE_QUORUM_AUTH: 'yes' }, ['failure variableMissing']],
])('%s', (_, more, failures) => {
  const service = (id: number) => ({
    image: 'bitnami/zookeeper:3.9.3',
    environment: {
      ALLOW_ANONYMOUS_LOGIN: 'yes',
      ZOO_SERVER_ID: id,
      ZOO_SERVERS: 'n1:2888:3888;n2:2888:3888;n3:2888:3888',
      ...more,
    },
  });
  const text = JSON.stringify({ services: { n1: service(1), n2: service(2), n3: service(3) } }, null, 1);
  const { notices } = readConfiguration([{ name: 'compose.yaml', text }], () => null);
  const found = notices.filter(({ kind, id }) => kind !== 'note' && id !== 'notKept');
  expect([...new Set(found.map(({ kind, id }) => `${kind} ${id}`))]).toEqual([
    ...failures,
    'unsimulated notSimulated',
  ]);
});
