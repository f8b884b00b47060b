/** The files of a git bundle (`git bundle create FILE HEAD`). */
import { decodeUtf8, readGitBundle, toHex, type GitObject } from '../../../lib/base/index.ts';

const NAME_BYTES = 20;

/** Throws an error for the user if the bundle is invalid. */
export function readBundle(bytes: Uint8Array): Map<string, Uint8Array> {
  const { refs, objects } = readGitBundle(bytes);
  let object = objects.get(refs.get('HEAD') ?? [...refs.values()][0] ?? '');
  while (object?.type === 'tag') object = objects.get(decodeUtf8(object.body).slice(7, 47));
  const files = new Map<string, Uint8Array>();
  if (object) walk(objects, decodeUtf8(object.body).slice(5, 45), '', files);
  return files;
}

function walk(
  objects: ReadonlyMap<string, GitObject>,
  tree: string,
  folder: string,
  files: Map<string, Uint8Array>,
): void {
  const { body = new Uint8Array() } = objects.get(tree) ?? {};
  for (let at = 0; at < body.length;) {
    const end = body.indexOf(0, at);
    const [, mode = '', name = ''] = /^(\d+) (.*)$/s.exec(decodeUtf8(body.subarray(at, end))) ?? [];
    const id = toHex(body.subarray(end + 1, end + 1 + NAME_BYTES));
    at = end + 1 + NAME_BYTES;
    const object = objects.get(id);
    // The recursion ends: a tree can't contain itself, because its ID is a hash of its contents.
    if (mode === '40000') walk(objects, id, `${folder}${name}/`, files);
    else if (object) files.set(folder + name, object.body);
  }
}
