/** Removal of the secrets from a project's files, in a way that lets the project still start. */
import { baseOf, matchPath } from '../../lib/go-compat';
import { filesInArchive } from './archives';
import { chooseFiles } from './choose';
import { isEnvFile, replaceInEnvFile, secretSources, variablesIn, type Replace } from './env-file';
import { textIn } from './file-text';
import { folderOfFiles, parentOf, pathIn, readSync, type FolderFile } from './folder';
import { isKeyFile, replaceKeys } from './keys';
import { isYaml, looksLikeCompose, namedByCompose } from './named';
import { replaceInSecretFile } from './secret-file';
import { STAND_IN, StandIns } from './stand-ins';

export interface SecretOptions {
  /** Share them between folders that may share secrets. */
  readonly standIns?: StandIns;
  /** The files that the user added. They stay as they are, even env files and private keys. */
  readonly added?: readonly string[];
  /** Compose files that aren't taken, but say which of the files have secrets. */
  readonly beside?: readonly FolderFile[];
  /** The variables that keep their real values, which are then kept wherever else they appear. */
  readonly restore?: readonly Variables[];
}

export interface Variables {
  readonly path: string;
  readonly variables: readonly string[];
}

export interface Protected<T> {
  readonly files: T[];
  /** The paths of the files that now have stand-ins. */
  readonly changed: string[];
  /** For each of those, the variables that were replaced. A secret file has none, and neither has a comment. */
  readonly replaced: Variables[];
  /** The paths that are left out: private keys, and archives with secrets or ignored files. */
  readonly keys: string[];
  readonly archives: string[];
}

/** A long job, which yields wherever it can be paused. */
type Steps<T> = Generator<void, T>;

/** Below this length, a secret may be part of a longer word by chance. */
const LONG = 8;
const BINARY_HEAD = 8000;
/** The names of variables, and stand-ins. */
const KEPT_PARTS = new RegExp(`(^[ \\t]*(?:export )?\\w+=|${STAND_IN.source})`, 'gm');

/** Pictures and programs aren't searched. */
function textOf({ data }: FolderFile): string {
  const isBinary = textIn(data.subarray(0, BINARY_HEAD)).text.includes('\0');
  return isBinary ? '' : textIn(data).text;
}

/** What the Compose files among `texts` say about the other files. */
function composeFacts(texts: ReadonlyMap<string, string>) {
  const stacks = [...texts]
    .filter(([path, text]) => isYaml(path) && looksLikeCompose(text))
    .map(([path, text]) => namedByCompose(path, text, texts.get(pathIn(parentOf(path), '.env'))));
  const named = stacks.flatMap((stack) => stack.files);
  const namedAs = (role: 'env' | 'secret') => {
    const patterns = [...new Set(named.flatMap((each) => (each.role === role ? each.path : [])))];
    return (path: string) =>
      patterns.some((each) => `${path}/`.startsWith(`${each}/`) || matchPath(each, path));
  };
  const secretVariables = stacks.flatMap((stack) => stack.secretVariables);
  return { isEnv: namedAs('env'), isSecret: namedAs('secret'), secretVariables };
}

/** Changing an archive would break its checksums, so it is taken whole or not at all. */
function* isPrivateArchive({ path, data }: FolderFile): Steps<boolean> {
  const packed = new Map(filesInArchive(path, data).map((file) => [file.path, file]));
  if (packed.size === 0) return false;
  const folder = folderOfFiles(packed.keys(), (each) => packed.get(each)?.data);
  if (readSync(chooseFiles({ filesMax: Infinity }), folder).ignored.length > 0) return true;
  const { changed, keys } = yield* removeSecrets([...packed.values()], {}, true);
  return changed.length + keys.length > 0;
}

/** Finds a value that isn't part of a longer word. MySQL's client takes a password right after `-p`. */
const wordPattern = (value: string) =>
  new RegExp(`(?<=^|[^A-Za-z\\d]|-p)${value.replace(/[^\w]/g, '\\$&')}(?![A-Za-z\\d])`);

const isIn = (text: string, value: string) =>
  text.includes(value) && (value.length >= 2 * LONG || wordPattern(value).test(text));

/** Replaces secrets where they appear again: in a comment, or in a variable with an ordinary name. */
function withoutRepeats(text: string, secrets: ReadonlyMap<string, string>): string {
  const parts = text.split(KEPT_PARTS);
  const rest = parts.filter((_, i) => i % 2 === 0).join('\n');
  const repeated = [...secrets.keys()]
    // A word such as "root" may also be a user's name.
    .filter(
      (each) => each.length >= (/^[a-z]+$/.test(each) ? 2 * LONG : LONG) && rest.includes(each),
    )
    .sort((a, b) => b.length - a.length);
  const hide = (part: string) =>
    repeated.reduce((left, secret) => left.split(secret).join(secrets.get(secret)), part);
  return parts.map((part, i) => (i % 2 === 0 ? hide(part) : part)).join('');
}

/**
 * Leaves out private keys, and puts stand-ins into env files and Compose's secret files. A value that the other
 * files contain too is no secret: they would reveal it, and they need it to match.
 */
export function* removeSecrets<T extends FolderFile>(
  all: readonly T[],
  { standIns = new StandIns(), added = [], beside = [], restore = [] }: SecretOptions = {},
  isPacked = false,
): Steps<Protected<T>> {
  const texts = new Map<string, string>();
  // Sorted, so that a secret's stand-in doesn't depend on the order of a listing.
  const sorted = all.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  for (const file of sorted) {
    texts.set(file.path, textOf(file));
    yield;
  }
  const { isEnv, isSecret, secretVariables } = composeFacts(
    new Map([...beside.map((file) => [file.path, textOf(file)] as const), ...texts]),
  );
  const asIs = new Set(added);
  const names = new Set(secretVariables);
  const withoutKeys = (text: string) => replaceKeys(text, (key) => standIns.of(key, 'private-key'));
  const holders = new Map<string, (replace: Replace) => string>();
  const edits = new Map<string, string>();
  const keys: string[] = [];
  const archives: string[] = [];
  for (const file of sorted) {
    const { path } = file;
    const holdsVariables = isEnvFile(path) || isEnv(path);
    if (asIs.has(path)) continue;
    if (holdsVariables || isSecret(path)) {
      const { text } = textIn(file.data);
      texts.set(path, text);
      if (holdsVariables) for (const name of secretSources(text)) names.add(name);
      holders.set(path, (replace) =>
        holdsVariables
          ? replaceInEnvFile(text, names, replace)
          : replaceInSecretFile(text, baseOf(path), replace),
      );
    } else if (isKeyFile(path, texts.get(path)!)) keys.push(path);
    else if (!isPacked && (yield* isPrivateArchive(file))) archives.push(path);
    else edits.set(path, withoutKeys(texts.get(path)!));
    yield;
  }

  const values = new Set<string>();
  const known = new Set(['']);
  for (const [path, edit] of holders)
    edit((value, name) => {
      const isRestored = restore.some(
        (each) => each.path === path && each.variables.includes(name),
      );
      (isRestored ? known : values).add(value);
      return value;
    });
  for (const text of edits.values()) {
    for (const value of values) if (!known.has(value) && isIn(text, value)) known.add(value);
    yield;
  }

  const secrets = new Map<string, string>();
  const replace: Replace = (value, name) =>
    known.has(value) || STAND_IN.exec(value)?.[0] === value
      ? value
      : secrets.set(value, standIns.of(value, name)).get(value)!;
  for (const [path, edit] of holders) edits.set(path, withoutKeys(edit(replace)));
  for (const path of holders.keys()) edits.set(path, withoutRepeats(edits.get(path)!, secrets));

  const changed = new Set([...edits.keys()].filter((path) => edits.get(path) !== texts.get(path)));
  const files = all
    .filter(({ path }) => edits.has(path) || asIs.has(path))
    .map((file) =>
      changed.has(file.path)
        ? { ...file, data: textIn(file.data).encode(edits.get(file.path)!) }
        : file,
    );
  const replaced = [...changed].map((path) => {
    const before = variablesIn(texts.get(path)!);
    const after = isEnvFile(path) || isEnv(path) ? [...variablesIn(edits.get(path)!)] : [];
    return {
      path,
      variables: after.flatMap(([name, value]) => (before.get(name) === value ? [] : name)),
    };
  });
  return { files, changed: [...changed], replaced, keys, archives };
}

/** `removeSecrets` without pauses. */
export function withoutSecrets<T extends FolderFile>(
  files: readonly T[],
  options?: SecretOptions,
): Protected<T> {
  const steps = removeSecrets(files, options);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}
