/** Collection of the files that a stack file refers to, from a disk, a dropped folder or a web server. */
import { decodeTextFile } from '../../host/platform/text-file.ts';
import { dirOf, joinPath } from '../../lib/go-compat/index.ts';
import { looksLikeFile } from './data.ts';
import { userPath } from './load.ts';
import { STACK_FOLDER } from './paths.ts';
import type { StackInput } from './plan.ts';
import { configsOf } from './proxies.ts';
import { asStackFile, loadServices } from './read.ts';
import { StackRefusal, STACK_LIMITS } from './refusal.ts';
import { unique } from './service.ts';

/** The files to look for in a configuration folder that can't be listed. */
// untranslated: file names
const USUAL_NAMES = [
  'default.conf',
  'nginx.conf',
  'default.conf.template',
  'Caddyfile',
  'haproxy.cfg',
];

/** Of an oversized file, even in UTF-16, this keeps enough to be refused. */
export const decodeStackFile = (bytes: Uint8Array): string =>
  decodeTextFile(bytes.subarray(0, 2 * STACK_LIMITS.bytes + 4));

/** Paths relative to the stack file. Secrets, and files outside the stack's folder, are never read. */
function referencedPaths(input: StackInput): { files: string[]; folders: string[] } {
  const relative = (paths: string[]) =>
    unique(
      paths
        .map((path) => joinPath(path))
        .filter((path) => path.startsWith(`${STACK_FOLDER}/`))
        .map(userPath),
    );
  try {
    const { services } = loadServices(asStackFile(input));
    const attached = services
      .flatMap(({ attachments }) => attachments)
      .filter(
        ({ kind, target }) => kind === 'config' || (kind === 'bind' && looksLikeFile(target)),
      );
    const settings = attached
      .map(({ source }) => source)
      .filter((path) => !/\.(key|pem|crt|p12|pfx|db|sql\w*)$|acme\.json$/.test(path));
    const folders = services.flatMap(configsOf).filter(({ target }) => !looksLikeFile(target));
    return {
      files: relative([...services.flatMap(({ envFiles }) => envFiles), ...settings]),
      folders: relative(folders.map(({ source }) => source)),
    };
  } catch (error) {
    // `readStack` reports the error.
    if (error instanceof StackRefusal) return { files: [], folders: [] };
    throw error;
  }
}

/** Adds a file that a question or an assumption names. If `path` is a mounted folder, the file goes into it. */
export function withFile(input: StackInput, path: string, name: string, text: string): StackInput {
  const attachments = loadServices(asStackFile(input)).services.flatMap(configsOf);
  const isFolder = attachments.some(
    ({ source, target }) => userPath(source) === path && !looksLikeFile(target),
  );
  const toRoot = path.startsWith('/') ? STACK_FOLDER.replace(/\/[^/]+/g, '../') : '';
  const key = `${dirOf(input.main)}/${joinPath(toRoot, path, isFolder ? name : '')}`;
  return { ...input, files: { ...input.files, [key]: text } };
}

/** `read` resolves to undefined for a missing file. `list` gives the paths of a folder's files, relative to it. */
export async function gatherFiles(
  main: string,
  read: (path: string) => Promise<Uint8Array | undefined>,
  list: (folder: string) => readonly string[] = () => USUAL_NAMES,
): Promise<StackInput> {
  const files: Record<string, string> = {};
  const beside = (path: string) => joinPath(dirOf(main), path);
  const add = async (path: string) => {
    const bytes = await read(path);
    if (bytes && (path === main || bytes.length <= STACK_LIMITS.bytes))
      files[path] = decodeStackFile(bytes);
  };
  await add(main);
  if (/\$|environment/.test(files[main] ?? '')) await add(beside('.env'));
  const wanted = referencedPaths({ files, main });
  const listed = wanted.folders.map(beside).flatMap((folder) =>
    list(folder)
      .toSorted()
      .map((name) => joinPath(folder, name)),
  );
  for (const path of [...wanted.files.map(beside), ...listed].slice(0, STACK_LIMITS.files))
    await add(path);
  return { files, main };
}
