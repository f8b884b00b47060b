/** The learner's edits on a drill's branch, without the drill's own. */
import { applyPatch, structuredPatch } from 'diff';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import type { Happening } from '../../lab-state/saved-lab.ts';
import { digestOf, type ProjectFile } from '../project/project-files.ts';

/** What a drill has made of the files, for `Happening`. */
export function leftByDrill(before: readonly ProjectFile[], after: readonly ProjectFile[]) {
  const known = new Map(before.map((file) => [file.path, digestOf(file)]));
  const changed = after.filter((file) => known.get(file.path) !== digestOf(file));
  return {
    digests: Object.fromEntries(after.map((file) => [file.path, digestOf(file)])),
    texts: Object.fromEntries(changed.map(({ path, data }) => [path, decodeUtf8(data)])),
  };
}

/** The paths of the files that the learner has written or deleted since the drill. */
export function editedPaths({ digests, texts }: Happening, now: readonly ProjectFile[]): string[] {
  if (!digests) return [];
  const written = now.filter((file) => digests[file.path] !== digestOf(file));
  const present = new Set(now.map(({ path }) => path));
  const deleted = Object.keys(digests).filter((path) => !present.has(path) && !(path in texts));
  return [...written.map(({ path }) => path), ...deleted];
}

/**
 * The learner's version of a file that the drill had changed too: their edit, made to the original. Undefined if
 * the edit touches the drill's lines.
 */
export function withoutDrill(original: ProjectFile | undefined, left: string, own: ProjectFile) {
  if (!original) return undefined;
  // Context lines could be the drill's, so the last attempt has none.
  const [text] = [3, 1, 0]
    .map((context) => structuredPatch('', '', left, decodeUtf8(own.data), '', '', { context }))
    .map((patch) => applyPatch(decodeUtf8(original.data), patch))
    .filter((each) => each !== false);
  return text === undefined ? undefined : { ...own, data: encodeUtf8(text) };
}
