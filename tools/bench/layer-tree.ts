/** Layer trees for benchmarks, with files all of the same size. */
import { RandomStream } from '../../src/lib/base/index.ts';
import type { LayerNode } from '../../src/docker/engine/index.ts';

const own = { mode: 0o644, uid: 0, gid: 0, mtimeUs: 0 } as const;

export function treeOf(files: number, bytes: number): LayerNode {
  const random = new RandomStream(1, 'bench/images');
  const children = new Map<string, LayerNode>();
  for (let i = 0; i < files; i++) {
    const data = new Uint8Array(bytes);
    for (let at = 0; at < bytes; at += 4096) data[at] = random.below(256);
    children.set(`file${String(i).padStart(6, '0')}`, { ...own, type: 'file', data });
  }
  return { ...own, type: 'dir', mode: 0o755, children };
}
