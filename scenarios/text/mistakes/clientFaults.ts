/** Errors and warnings about faults of clients: English. */
export const clientFaultErrorsInEnglish = {
  'clientFault.trigger': (p: { found: string; operations: readonly string[] }) =>
    `expected a request such as "2nd create under /locks by 1" or "reply to get", found "${p.found}" (operations: ${p.operations.join(', ')})`,
  'clientFault.which': (p: { verb: string }) => `name a client, as in "${p.verb} 1" or "${p.verb} all"`,
  'clientFault.twoClients': (p: { one: number | string; other: number | string }) =>
    `the request is one of client ${p.one}, so the fault cannot be one of client ${p.other}`,
  'clientFault.tooLate': (p: { verb: string }) =>
    `${p.verb} acts before there is a reply: leave out "reply to" and "successful"`,
  'clientFault.onlyWrites': (p: { writes: readonly string[] }) =>
    `only a write can be committed late: ${p.writes.join(', ')}`,
  'clientFault.wholeSite': () => 'a client with all servers is not cut off: name fewer',
  'clientFault.unknown': (p: { client: number | string }) =>
    `there is no client ${p.client}: "sessions" lists them`,
  'clientFault.unfired': (p: { trigger: string }) => `the trigger "${p.trigger}" never fired`,
  'clientFault.noClients': () => 'a fault of a client had no effect: this story has no clients',
};
