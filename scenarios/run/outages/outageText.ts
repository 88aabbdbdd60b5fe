/** The reason of an outage, as a message. */
import type { MessageOf } from '../../text/catalogue.ts';
import type { outagesInEnglish } from '../../text/outages.ts';
import type { Outage } from './outages.ts';

export function outageText({
  cause,
  withoutQuorumUs,
  endsWithoutQuorum,
  later,
}: Outage): MessageOf<typeof outagesInEnglish> {
  const lasting = {
    withoutQuorumUs,
    ...(endsWithoutQuorum === true && { isOpen: true }),
    ...(later && { later }),
  };
  if ('isHung' in cause)
    return {
      id: cause.isOfLearners ? 'outage.learnersHung' : 'outage.hung',
      params: { leader: cause.leader, ...lasting },
    };
  if ('isHandOver' in cause) return { id: 'outage.handedOver', params: { leader: cause.leader, ...lasting } };
  if ('takesNoClients' in cause)
    return { id: 'outage.noClients', params: { leader: cause.leader, ...lasting } };
  if (cause.kind === 'quorumLost' && cause.unable !== undefined) {
    const { leader, missing, unable } = cause;
    const lost = missing.filter((id) => !unable.some(({ servers }) => servers.includes(id)));
    return { id: 'outage.notLogged', params: { leader, unable, lost, ...lasting } };
  }
  if ('isAlone' in cause) return { id: 'outage.onlyServer', params: { how: cause.kind } };
  switch (cause.kind) {
    case 'firstElection':
      return { id: 'outage.firstElection', params: lasting };
    case 'leaderStopped':
    case 'leaderPaused':
    case 'steppedDown':
    case 'writesWait':
      return { id: `outage.${cause.kind}`, params: { leader: cause.leader, ...lasting } };
    case 'quorumLost': {
      const { leader, missing } = cause;
      return {
        id: cause.isChanging ? 'outage.changing' : 'outage.quorumLost',
        params: { leader, missing, ...lasting },
      };
    }
  }
}
