/** The content of a file that the user opens, unpacked. It may be larger than the memory. */
import { isGzip } from '../../scenarios/story/syntax/fileKinds.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';

/** @throws ScenarioError if it is a damaged gzip file. */
export async function* chunksOf(file: File): AsyncGenerator<Uint8Array, void> {
  const isPacked = isGzip(new Uint8Array(await file.slice(0, 2).arrayBuffer()));
  const reader = (
    isPacked ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream()
  ).getReader();
  try {
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) yield chunk.value;
  } catch (error) {
    throw isPacked ? new ScenarioError([], { id: 'file.gzip', params: {} }) : error;
  } finally {
    // A stream that has failed refuses this.
    reader.cancel().catch(() => {});
  }
}

/** @returns At most this many bytes. The rest is not read. */
export async function beginningOf(file: File, bytesMax: number): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunksOf(file)) {
    chunks.push(chunk.subarray(0, bytesMax - length));
    length += chunk.length;
    if (length >= bytesMax) break;
  }
  return new Uint8Array(await new Blob(chunks as BlobPart[]).arrayBuffer());
}
