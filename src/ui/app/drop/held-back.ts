/** The files and values that a drop held back, which the user can add. */
import { applyPatch, structuredPatch } from 'diff';
import type { Choice } from '../../../labs/folders/index.ts';
import { decodeUtf8, encodeUtf8, equalBytes } from '../../../lib/base/index.ts';
import type { Held } from './drop-store.ts';

interface Outcome extends Pick<Choice, 'needed' | 'ignored'> {
  readonly replaced: readonly { readonly path: string; readonly variables: readonly string[] }[];
  readonly keys: readonly string[];
  readonly archives: readonly string[];
}

export const isPartOf = (file: string, path: string): boolean =>
  file === path || (path.endsWith('/') && file.startsWith(path));

export function heldBackIn({ needed, ignored, replaced, keys, archives }: Outcome): Held[] {
  const as = (reason: Held['reason'], paths: readonly string[]) =>
    paths.toSorted().map((path) => ({ reason, path }));
  const unneeded = ignored.filter((path) => !needed.some((each) => isPartOf(path, each)));
  return [
    ...as('needed', needed),
    // A secret file has no variables, and is restored as a whole.
    ...replaced.flatMap(({ path, variables }): Held[] =>
      variables.length === 0
        ? as('replaced', [path])
        : variables.map((variable) => ({ reason: 'replaced', path, variable })),
    ),
    ...as('private', [...keys, ...archives]),
    ...as('ignored', unneeded),
  ];
}

/**
 * Applies the lines that differ between `before` and `after` to the user's edit. Undefined if both changed a
 * line.
 */
export function merged(before: Uint8Array, after: Uint8Array, edited: Uint8Array) {
  const isUtf8 = (data: Uint8Array) => equalBytes(encodeUtf8(decodeUtf8(data)), data);
  if (![before, after, edited].every(isUtf8)) return undefined;
  const patch = structuredPatch('', '', decodeUtf8(before), decodeUtf8(after), '', '', {
    context: 0,
  });
  const text = applyPatch(decodeUtf8(edited), patch);
  return text === false ? undefined : encodeUtf8(text);
}
