/** What the picture of the first story does not have: partitions and clients. */
export { clientMarks } from './clientMarks.ts';
export { paintClients } from './paintClients.ts';
export { paintPartition } from './paintPartition.ts';
export { partitionIn, sidesText } from './partition.ts';
