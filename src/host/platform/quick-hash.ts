/**
 * SHA-256 in WebAssembly, more than twice as fast as in JavaScript. A simulated node uses it to hash small
 * inputs on its own thread; larger inputs are hashed outside the node (web-hash.ts).
 */
import { readContentPolicy } from './content-policy.ts';

export async function quickHasher(): Promise<(parts: readonly Uint8Array[]) => Uint8Array> {
  const allows = await readContentPolicy();
  if (!allows('script-src', "'wasm-unsafe-eval'", "'unsafe-eval'"))
    throw new Error('the Content-Security-Policy blocks WebAssembly');
  const { createSHA256 } = await import('hash-wasm');
  const hash = await createSHA256();
  return (parts) => {
    hash.init();
    for (const part of parts) hash.update(part);
    return hash.digest('binary');
  };
}
