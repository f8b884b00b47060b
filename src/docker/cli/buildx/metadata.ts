/** `--metadata-file`: the exporters' response and the build's ref in the builder's history. */
import { compareText } from '../../../lib/go-compat/index.ts';
import type { Solved } from './solve.ts';

export function metadataRecord({ response, ref }: Solved, builder: string): Record<string, string> {
  const entries = [...response, ['buildx.build.ref', `${builder}/${builder}/${ref}`] as const];
  return Object.fromEntries(
    entries.filter(([, value]) => value !== '').toSorted(([a], [b]) => compareText(a, b)),
  );
}

export const metadataOf = (solved: Solved, builder: string) =>
  JSON.stringify(metadataRecord(solved, builder), null, 2);
