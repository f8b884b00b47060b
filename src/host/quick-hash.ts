/**
 * SHA-256 in WebAssembly for data that a node hashes itself, more than twice as fast as JavaScript. Larger
 * data is hashed by the host (web-hash.ts).
 */
export async function quickHasher(): Promise<(parts: readonly Uint8Array[]) => Uint8Array> {
  const { createSHA256 } = await import('hash-wasm');
  const hash = await createSHA256();
  return (parts) => {
    hash.init();
    for (const part of parts) hash.update(part);
    return hash.digest('binary');
  };
}
