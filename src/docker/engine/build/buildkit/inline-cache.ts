/**
 * Inline cache (`BUILDKIT_INLINE_CACHE=1`, `--cache-from`): the cache keys of the steps that produced an
 * image's layers, stored in the image's config under `moby.buildkit.cache.v0`.
 *
 * The keys are specific to the simulator, so real BuildKit cannot use them.
 */
import { decodeUtf8, encodeUtf8, fromBase64, toBase64 } from '../../../../lib/base/index.ts';
import type { Image } from '../../../content/index.ts';
import { newId } from '../../ids.ts';
import type { Definition, RunningBuild } from './running-build.ts';
import { nodesOf } from './llb.ts';
import { snapshotOf } from './snapshot.ts';
import type { Solver } from './solver.ts';
import type { StepResult } from './vertex.ts';

interface CacheEntry {
  readonly digest: string;
  readonly base: string;
  readonly keys: readonly string[];
  /** Number of the image's layers that belong to this cached build step's result. */
  readonly layers: number;
  readonly createdAt: number;
  readonly name: string;
}

const FIELD = 'moby.buildkit.cache.v0';

export function inlineCache(job: RunningBuild, { target }: Definition, result: StepResult): string {
  if (!target) return '';
  const entries: CacheEntry[] = [];
  for (const node of nodesOf(target)) {
    const vertex = job.solver.find(node);
    const layers = vertex?.result?.layers ?? [];
    const inside = layers.every(
      ({ layer }, i) => layer && layer.diffId === result.layers[i]?.layer?.diffId,
    );
    if (!vertex || vertex.keys.length === 0 || !inside || node.op.kind === 'image') continue;
    const createdAt = job.solver.cache.records.get(vertex.result?.record ?? '')?.createdAt ?? 0;
    const { name, digest } = node;
    const base = vertex.baseKey;
    entries.push({ digest, base, keys: vertex.keys, layers: layers.length, createdAt, name });
  }
  return toBase64(encodeUtf8(JSON.stringify({ records: entries })));
}

export function importInlineCache(solver: Solver, image: Image): void {
  const text = new RegExp(`"${FIELD}":"([^"]*)"`).exec(image.configText ?? '')?.[1];
  const bytes = text === undefined ? undefined : fromBase64(text);
  if (!bytes) return;
  const entries = readEntries(decodeUtf8(bytes));
  let parent = '';
  for (const { base, keys, layers, createdAt, name } of entries) {
    const known = solver.cache.find(keys[0] ?? '');
    if (known) {
      parent = known.record;
      continue;
    }
    const id = newId(solver.core.ids).slice(0, 25);
    solver.cache.store(
      {
        id,
        kind: 'regular',
        description: name,
        createdAt,
        lastUsedAt: undefined,
        usageCount: 0,
        parent,
        mutable: false,
        name: '',
        layers: image.layers.slice(0, layers).map(snapshotOf),
      },
      base,
      keys,
    );
    parent = id;
  }
}

function readEntries(text: string): CacheEntry[] {
  try {
    const { records } = JSON.parse(text) as { records?: CacheEntry[] };
    return (records ?? []).filter((entry) => Array.isArray(entry.keys));
  } catch {
    return [];
  }
}
