/** Words of two runs side by side: English. */
export const compareInEnglish = {
  title: 'Compare',
  with: 'The run on the left',
  asWritten: 'As it was',
  branch: (p: { name: string }) => `Branch ${p.name}`,
  seed: (p: { seed: string }) => `Seed ${p.seed}`,
  release: (p: { release: string }) => `ZooKeeper ${p.release}`,
  otherSeeds: 'Another seed',
  otherReleases: 'Another release',
  shown: (p: { changes: readonly string[] }) =>
    p.changes.length === 0 ? 'This run' : `With your change: ${p.changes.join(', ')}`,
  same: 'Both runs are the same.',
  /** `time`: null at the start. `what`: the event with which they part. */
  divergence: (p: { time: string | null; what: string | null }) =>
    p.time === null
      ? 'They differ from the start.'
      : `Both are the same until ${p.time}.${p.what === null ? '' : ` Then: ${p.what}.`}`,
  goThere: 'Show where they diverge',
  onlyHere: 'Only here:',
  nothingElse: 'nothing that the other run does not have',
};
