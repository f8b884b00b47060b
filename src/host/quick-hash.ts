/**
 * SHA-256 in WebAssembly, more than twice as fast as in JavaScript. A simulated node uses it to hash small
 * inputs on its own thread; larger inputs are hashed outside the node (web-hash.ts).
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
