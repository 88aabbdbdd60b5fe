/** Where a mistake is, in a form or an address: English. */
export const placesInEnglish = {
  facts: {
    start: 'Start time',
    round: 'Round',
    epoch: 'Epoch',
    zxid: 'Last zxid',
    role: 'Role',
    weight: 'Weight',
  },
  ofServer: (p: { fact: string; server: string }) => `${p.fact} of server ${p.server}: `,
  setting: (p: { key: string }) => `Setting ${p.key}: `,
};
