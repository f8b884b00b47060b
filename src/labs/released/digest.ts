/** The hash that identifies one version of a lab's files. */
import { Fingerprint } from '../../lib/base/index.ts';
import type { FileList } from '../variants/substitutions.ts';

export function filesDigest(files: FileList): string {
  const sorted = files.toSorted(([a], [b]) => (a < b ? -1 : 1));
  return new Fingerprint().text(JSON.stringify(sorted)).digest();
}
