/** The ways in which a stack reaches the page: dropped or chosen files, and a URL. */
import { formatList, t } from '../../../i18n/index.ts';
import {
  decodeStackFile,
  gatherFiles,
  STACK_LIMITS,
  type StackInput,
} from '../../../model/stack/index.ts';
import { withoutSecrets } from '../../../labs/folders/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { fetchFile, rawAddress } from '../../guide/lab-editor/fetch-file.ts';
import type { Found } from '../../kit/dropped-files.ts';
import { storeStack } from './stack-link.ts';

/** Enough to tell that a file is too large, even in UTF-16. */
const READ_BYTES = 2 * STACK_LIMITS.bytes + 4;

const bytesOf = async (file: Blob) => new Uint8Array(await file.slice(0, READ_BYTES).arrayBuffer());
export const textOf = async (file: Blob): Promise<string> => decodeStackFile(await bytesOf(file));

export const looksLikeStack = (text: string): boolean => /^services:|"TaskTemplate"/m.test(text);

/** The paths of the stack files among these, the most likely first. */
export async function stackFilesIn(files: readonly Found[]): Promise<string[]> {
  const found: { path: string; score: number }[] = [];
  for (const { path, file } of files.filter((each) => /\.(ya?ml|json)$/i.test(each.path))) {
    const text = await textOf(file);
    const signs = [/stack|swarm/i.test(file.name), /^ +deploy:/m.test(text)].filter(Boolean);
    if (looksLikeStack(text))
      found.push({ path, score: 10 * signs.length - path.split('/').length });
  }
  return found
    .toSorted((a, b) => b.score - a.score || a.path.length - b.path.length)
    .map(({ path }) => path);
}

const about = (paths: readonly string[], say: (names: string) => string) =>
  paths.length > 0 ? [say(formatList(paths.toSorted()))] : [];

/**
 * Applies the rule for folders to the files beside a stack. `withheld` names what it changed, and `needed`: the
 * ignored files that the folder's stacks name.
 */
export function withStandIns(
  input: StackInput,
  needed: readonly string[] = [],
): { input: StackInput; withheld: string } {
  const { main, files } = input;
  const safe = withoutSecrets(
    Object.entries(files).map(([path, text]) => ({ path, data: encodeUtf8(text) })),
  );
  const texts = Object.fromEntries(safe.files.map(({ path, data }) => [path, decodeUtf8(data)]));
  // The user edits and downloads the stack file itself, which is masked when it is shared.
  const replaced = safe.replaced
    .filter(({ path }) => path !== main)
    .map(({ path, variables }) =>
      variables.length > 0 ? `${path} (${variables.join(', ')})` : path,
    );
  const keys = safe.keys.filter((path) => path !== main);
  const withheld = [
    ...about(needed, (names) => t`What git ignores is left out: ${names}.`),
    ...about(replaced, (names) => t`Stand-ins replace values in ${names}.`),
    ...about(keys, (names) => t`Private keys are left out: ${names}.`),
  ];
  return {
    input: { ...input, files: { ...texts, [main]: files[main] ?? '' } },
    withheld: withheld.join(' '),
  };
}

export function inputFrom(files: readonly Found[], main: string): Promise<StackInput> {
  const isLoose = files.every(({ path }) => !path.includes('/'));
  return gatherFiles(
    main,
    async (wanted) => {
      // Files that were chosen one by one have lost their folders.
      const found = files.find(
        ({ path }) => path === wanted || (isLoose && wanted.endsWith(`/${path}`)),
      );
      return found && bytesOf(found.file);
    },
    (folder) =>
      files
        .filter(({ path }) => path.startsWith(`${folder}/`))
        .map(({ path }) => path.slice(folder.length + 1)),
  );
}

export function fetchStack(url: string): Promise<StackInput> {
  const address = rawAddress(new URL(url, location.href));
  if (!/^https?:$/.test(address.protocol)) throw new Error(t`${address.href} is not a web address`);
  const main = address.pathname.split('/').at(-1) || 'stack.yml';
  return gatherFiles(main, async (path) => {
    const beside = new URL(path.split('/').map(encodeURIComponent).join('/'), address);
    const response = await fetchFile(path === main ? address : beside, path !== main, 'stack');
    return response && bytesOf(await response.blob());
  });
}

/** If files dropped on the main page include a stack, returns a function that opens it in a new tab. */
export async function stackOpener(files: readonly Found[]): Promise<(() => void) | undefined> {
  const [main] = await stackFilesIn(files);
  if (main === undefined) return undefined;
  const input = await inputFrom(files, main);
  return () => {
    // A new tab starts with a copy of this tab's storage.
    storeStack(input);
    window.open('?stack');
  };
}
