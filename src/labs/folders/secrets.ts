/** Removal of the secrets from a project's files, in a way that lets the project still start. */
import { baseOf, matchPath } from '../../lib/go-compat/index.ts';
import { isKeyFile, replaceKeys, unusualWords } from '../../model/secrets/index.ts';
import { filesInArchive } from './archives.ts';
import { chooseFiles } from './choose.ts';
import { changedVariables, isEnvFile, protectEnvFile, variablesIn } from './env-file.ts';
import { textIn } from './file-text.ts';
import { folderOfFiles, parentOf, pathIn, readSync, type FolderFile } from './folder.ts';
import { isYaml, looksLikeCompose, namedByCompose } from './named.ts';
import { protectSecretFile } from './secret-file.ts';
import { STAND_IN, StandIns } from './stand-ins.ts';
import { secretsOf, secretSources, type Replacer } from './values.ts';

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
  const composeFiles = [...texts].filter(([path, text]) => isYaml(path) && looksLikeCompose(text));
  const stacks = composeFiles.map(([path, text]) =>
    namedByCompose(path, text, texts.get(pathIn(parentOf(path), '.env'))),
  );
  const named = stacks.flatMap((stack) => stack.files);
  const namedAs = (role: 'env' | 'secret') => {
    const patterns = [...new Set(named.flatMap((each) => (each.role === role ? each.path : [])))];
    return (path: string) =>
      patterns.some((each) => `${path}/`.startsWith(`${each}/`) || matchPath(each, path));
  };
  const secretVariables = [
    ...stacks.flatMap((stack) => stack.secretVariables),
    ...composeFiles.flatMap(([, text]) => secretSources(text)),
  ];
  return { isEnv: namedAs('env'), isSecret: namedAs('secret'), secretVariables };
}

/** Changing an archive would break its checksums, so it is taken whole or not at all. */
function* isPrivateArchive({ path, data }: FolderFile): Steps<boolean> {
  const packed = new Map(filesInArchive(path, data).map((file) => [file.path, file]));
  if (packed.size === 0) return false;
  const folder = folderOfFiles(packed.keys(), (each) => packed.get(each)?.data);
  const { ignored, teacherOnly } = readSync(chooseFiles({ filesMax: Infinity }), folder);
  if (ignored.length + teacherOnly.length > 0) return true;
  const { changed, keys } = yield* removeSecrets([...packed.values()], {}, true);
  return changed.length + keys.length > 0;
}

const literal = (value: string) => value.replace(/[^\w]/g, '\\$&');

/** Finds a value that isn't part of a longer word. MySQL's client takes a password right after `-p`. */
const wordPattern = (value: string) =>
  new RegExp(`(?<=^|[^A-Za-z\\d]|-p)${literal(value)}(?![A-Za-z\\d])`);

const isIn = (text: string, value: string) =>
  text.includes(value) && (value.length >= 2 * LONG || wordPattern(value).test(text));

/** Replaces secrets where they appear again: in a comment, or in a variable with an ordinary name. */
function withoutRepeats(
  text: string,
  secrets: ReadonlyMap<string, string>,
  kept: readonly string[],
) {
  const rest = text.replace(KEPT_PARTS, '\n');
  // A word such as "root" may also be a user's name.
  const repeated = [...secrets.keys()].filter(
    (each) => each.length >= (/^[a-z]+$/.test(each) ? 2 * LONG : LONG) && rest.includes(each),
  );
  if (repeated.length === 0) return text;
  const values = [...repeated, ...kept].sort((a, b) => b.length - a.length).map(literal);
  const pattern = new RegExp(`${KEPT_PARTS.source}|${values.join('|')}`, 'gm');
  return text.replace(pattern, (found) => secrets.get(found) ?? found);
}

/** A file whose values are private: an env file, or one of Compose's secret files. */
interface Holder {
  readonly path: string;
  readonly text: string;
  /** Undefined for a secret file. */
  readonly variables?: ReadonlyMap<string, string>;
}

/** Sorts the files into holders, public files with their texts, and those that are left out. */
function* sortOut(all: readonly FolderFile[], options: SecretOptions, isPacked: boolean) {
  const texts = new Map<string, string>();
  // Sorted, so that a secret's stand-in doesn't depend on the order of a listing.
  const sorted = all.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  for (const file of [...(options.beside ?? []), ...sorted]) {
    texts.set(file.path, textOf(file));
    yield;
  }
  const { isEnv, isSecret, secretVariables } = composeFacts(texts);
  const added = new Set(options.added);
  const holders: Holder[] = [];
  const open = new Map<string, string>();
  const keys: string[] = [];
  const archives: string[] = [];
  for (const file of sorted.filter(({ path }) => !added.has(path))) {
    const { path } = file;
    if (isEnvFile(path) || isEnv(path)) {
      const { text } = textIn(file.data);
      holders.push({ path, text, variables: variablesIn(text) });
    } else if (isSecret(path)) holders.push({ path, text: textIn(file.data).text });
    else if (isKeyFile(path, texts.get(path)!)) keys.push(path);
    else if (!isPacked && (yield* isPrivateArchive(file))) archives.push(path);
    else open.set(path, texts.get(path)!);
    yield;
  }
  return { holders, open, keys, archives, secretVariables };
}

/** Returns the holders' new texts. `open` are the texts of the public files. */
function* protectHolders(
  holders: readonly Holder[],
  open: Iterable<string>,
  secretVariables: readonly string[],
  { standIns, restore = [] }: SecretOptions & { standIns: StandIns },
): Steps<Map<string, string>> {
  const envFiles = holders.filter(({ variables }) => variables);
  const secret = new Set([
    ...secretVariables,
    ...envFiles.flatMap(({ text }) => secretSources(text)),
  ]);
  const names = new Set(envFiles.flatMap(({ variables }) => [...variables!.keys()]));
  const isSet = (name: string) => names.has(name);
  const keptIn = (path: string) =>
    new Set(restore.flatMap((each) => (each.path === path ? each.variables : [])));
  const protect = ({ path, text, variables }: Holder, replacer: Replacer) =>
    variables
      ? protectEnvFile(text, { secret, kept: keptIn(path) }, replacer)
      : protectSecretFile(text, baseOf(path), replacer);
  /** A dry run, which collects the values that could be public. */
  const askInto = (asked: Set<string>): Replacer => ({
    isSet,
    isPublic: (text) => (asked.add(text), false),
    standIn: () => '',
  });

  const asked = new Set(holders.flatMap(({ text }) => unusualWords(text)));
  for (const holder of holders) yield void protect(holder, askInto(asked));
  const known = new Set<string>();
  for (const text of open) {
    for (const value of asked) if (!known.has(value) && isIn(text, value)) known.add(value);
    yield;
  }
  const restored = envFiles.flatMap(({ path, variables }) =>
    [...keptIn(path)].flatMap((name) => variables!.get(name) || []),
  );
  for (const part of restored.flatMap(secretsOf)) known.add(part);

  const secrets = new Map<string, string>();
  const replacer: Replacer = {
    isSet,
    isPublic: (text) => known.has(text),
    standIn: (value, name) => secrets.set(value, standIns.of(value, name)).get(value)!,
  };
  const texts = new Map<string, string>();
  for (const holder of holders) yield void texts.set(holder.path, protect(holder, replacer));
  for (const [path, text] of texts)
    yield void texts.set(path, withoutRepeats(text, secrets, restored));
  return texts;
}

/**
 * Leaves out private keys, and puts stand-ins into env files and Compose's secret files. A value that a public
 * file contains too is no secret: that file would reveal it, and needs it to match.
 */
export function* removeSecrets<T extends FolderFile>(
  all: readonly T[],
  options: SecretOptions = {},
  isPacked = false,
): Steps<Protected<T>> {
  const { standIns = new StandIns() } = options;
  const { holders, open, keys, archives, secretVariables } = yield* sortOut(all, options, isPacked);
  const edits = new Map<string, string>();
  for (const [path, text] of open) {
    const safe = replaceKeys(text, (key) => standIns.of(key, 'private-key'));
    if (safe !== text) edits.set(path, safe);
    open.set(path, safe);
    yield;
  }
  const replaced: Variables[] = [...edits.keys()].map((path) => ({ path, variables: [] }));
  const texts = yield* protectHolders(holders, open.values(), secretVariables, {
    ...options,
    standIns,
  });
  for (const { path, text, variables } of holders) {
    const safe = texts.get(path)!;
    if (safe === text) continue;
    edits.set(path, safe);
    replaced.push({ path, variables: variables ? changedVariables(text, safe) : [] });
  }
  const leftOut = new Set([...keys, ...archives]);
  const files = all
    .filter(({ path }) => !leftOut.has(path))
    .map((file) =>
      edits.has(file.path)
        ? { ...file, data: textIn(file.data).encode(edits.get(file.path)!) }
        : file,
    );
  replaced.sort((a, b) => (a.path < b.path ? -1 : 1));
  return { files, changed: replaced.map(({ path }) => path), replaced, keys, archives };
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
