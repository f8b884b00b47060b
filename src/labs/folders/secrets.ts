/** Removal of the secrets from a project's files, in a way that lets the project still start. */
import { baseOf, matchPath } from '../../lib/go-compat';
import { filesInArchive } from './archives';
import {
  isEnvFile,
  replaceInEnvFile,
  replacePasswords,
  secretSources,
  type Replace,
} from './env-file';
import { textIn } from './file-text';
import { parentOf, pathIn } from './folder';
import { isKeyFile, replaceKeys } from './keys';
import { isYaml, looksLikeCompose, namedByCompose } from './named';
import { STAND_IN, StandIns } from './stand-ins';

export interface FolderFile {
  readonly path: string;
  readonly data: Uint8Array;
}

export interface Protected<T> {
  readonly files: T[];
  /** The paths of the files that now have stand-ins. */
  readonly changed: string[];
  /** The paths that are left out: private keys, and archives that contain secrets. */
  readonly keys: string[];
  readonly archives: string[];
}

type Role = 'env' | 'secret' | 'key' | 'archive' | 'other';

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

function rolesOf(files: readonly FolderFile[], texts: ReadonlyMap<string, string>, depth: number) {
  const stacks = [...texts]
    .filter(([path, text]) => isYaml(path) && looksLikeCompose(text))
    .map(([path, text]) => namedByCompose(path, text, texts.get(pathIn(parentOf(path), '.env'))));
  const named = stacks.flatMap((stack) => stack.files);
  const namedAs = (role: Role) => {
    const patterns = [...new Set(named.flatMap((each) => (each.role === role ? each.path : [])))];
    return (path: string) =>
      patterns.some((each) => `${path}/`.startsWith(`${each}/`) || matchPath(each, path));
  };
  const [isEnv, isSecret] = [namedAs('env'), namedAs('secret')];
  const roleOf = ({ path, data }: FolderFile): Role => {
    if (isEnvFile(path) || isEnv(path)) return 'env';
    if (isSecret(path)) return 'secret';
    if (isKeyFile(path, texts.get(path)!)) return 'key';
    const packed = depth === 0 ? filesInArchive(path, data) : [];
    if (packed.length === 0) return 'other';
    const { changed, keys } = protect(packed, new StandIns(), depth + 1);
    return changed.length + keys.length > 0 ? 'archive' : 'other';
  };
  const secretVariables = stacks.flatMap((stack) => stack.secretVariables);
  return { roles: new Map(files.map((file) => [file.path, roleOf(file)])), secretVariables };
}

/** Finds a value that isn't part of a longer word. MySQL's client takes a password right after `-p`. */
const wordPattern = (value: string) =>
  new RegExp(`(?<=^|[^A-Za-z\\d]|-p)${value.replace(/[^\w]/g, '\\$&')}(?![A-Za-z\\d])`);

const isIn = (text: string, value: string) =>
  text.includes(value) && (value.length >= 2 * LONG || wordPattern(value).test(text));

/** All of a Compose secret is secret. A URL and JSON keep their form, so that programs can still read them. */
function replaceInSecretFile(text: string, name: string, replace: Replace): string {
  const value = text.trim();
  const inValue: Replace = (secret, key) => {
    const hidden = /^[\w+]+:\/\/[^\s?]+$/.test(secret)
      ? replacePasswords(secret, key, replace)
      : secret;
    return hidden === secret ? replace(secret, key) : hidden;
  };
  try {
    if (value.startsWith('{')) {
      const change = (key: string, each: unknown) =>
        typeof each === 'string' ? inValue(each, key) : each;
      const json = JSON.stringify(JSON.parse(value, change));
      return json === JSON.stringify(JSON.parse(value)) ? text : text.replace(value, () => json);
    }
  } catch {
    // It only starts like JSON.
  }
  return text.replace(value, () => inValue(value, name));
}

function protect<T extends FolderFile>(
  all: readonly T[],
  standIns: StandIns,
  depth: number,
): Protected<T> {
  const texts = new Map(all.map((file) => [file.path, textOf(file)]));
  const { roles, secretVariables } = rolesOf(all, texts, depth);
  const pathsOf = (role: Role) => [...roles].flatMap(([path, own]) => (own === role ? path : []));
  const edits = new Map<string, string>();
  const kept = all.filter(({ path }) => !/key|archive/.test(roles.get(path)!));
  // Sorted, so that a secret's stand-in doesn't depend on the order of a listing.
  const sorted = kept.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  const withoutKeys = (text: string) => replaceKeys(text, (key) => standIns.of(key, 'private-key'));
  for (const { path } of sorted)
    if (roles.get(path) === 'other') edits.set(path, withoutKeys(texts.get(path)!));

  const others = [...edits.values()];
  const replaced = new Map<string, string>();
  /** The secrets that are replaced wherever they appear. A word such as "root" may also be a user's name. */
  const distinct = new Set<string>();
  const replace: Replace = (secret, name) => {
    if (secret === '' || STAND_IN.exec(secret)?.[0] === secret) return secret;
    if (!replaced.has(secret)) {
      const isPublic = others.some((text) => isIn(text, secret));
      replaced.set(secret, isPublic ? secret : standIns.of(secret, name));
      if (!isPublic && secret.length >= (/^[a-z]+$/.test(secret) ? 2 * LONG : LONG))
        distinct.add(secret);
    }
    return replaced.get(secret)!;
  };
  const envFiles = pathsOf('env');
  const names = new Set([
    ...secretVariables,
    ...envFiles.flatMap((path) => secretSources(texts.get(path)!)),
  ]);
  const holders = sorted.filter(({ path }) => roles.get(path) !== 'other');
  for (const { path, data } of holders) {
    const { text } = textIn(data);
    texts.set(path, text);
    if (roles.get(path) === 'secret')
      edits.set(path, replaceInSecretFile(text, baseOf(path), replace));
    else edits.set(path, withoutKeys(replaceInEnvFile(text, names, replace)));
  }
  // A secret may also be in a comment, or in a variable with an ordinary name.
  const rest = holders.map(({ path }) => edits.get(path)!.replace(KEPT_PARTS, '\n')).join('\n');
  const repeated = [...distinct]
    .filter((each) => rest.includes(each))
    .sort((a, b) => b.length - a.length);
  const hide = (text: string) =>
    repeated.reduce((left, secret) => left.split(secret).join(replaced.get(secret)), text);
  for (const { path } of holders) {
    const parts = edits.get(path)!.split(KEPT_PARTS);
    edits.set(path, parts.map((part, i) => (i % 2 === 0 ? hide(part) : part)).join(''));
  }

  const changed = sorted
    .map(({ path }) => path)
    .filter((path) => edits.get(path) !== texts.get(path));
  const isChanged = new Set(changed);
  return {
    files: kept.map((file) =>
      isChanged.has(file.path)
        ? { ...file, data: textIn(file.data).encode(edits.get(file.path)!) }
        : file,
    ),
    changed,
    keys: pathsOf('key'),
    archives: pathsOf('archive'),
  };
}

/**
 * Leaves out private keys, and puts stand-ins into env files and Compose's secret files. A value that the other
 * files contain too is no secret: they would reveal it, and they need it to match.
 */
export const withoutSecrets = <T extends FolderFile>(
  files: readonly T[],
  standIns = new StandIns(),
): Protected<T> => protect(files, standIns, 0);
