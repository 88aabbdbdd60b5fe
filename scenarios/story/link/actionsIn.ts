/** Which of the interventions in a link were one action of its reader. */

/** A Write at a server without a quorum is two interventions: its client has opened a session before the fault. */
export function actionsIn(interventions: readonly string[]): readonly (readonly string[])[] {
  const actions: string[][] = [];
  for (const [place, text] of interventions.entries()) {
    const [, server, client] = /^\S+ write (\d+) .* client (\d+) session kept$/.exec(text) ?? [];
    const hasOpened = interventions[place - 1]?.endsWith(` open ${server} client ${client}`) === true;
    if (hasOpened) actions.at(-1)?.push(text);
    else actions.push([text]);
  }
  return actions;
}
