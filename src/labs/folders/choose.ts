/** The choice of a folder's files: everything that git would track, and what Docker's files name. */
import { matchPath } from '../../lib/go-compat';
import { decodeTextFile } from '../files';
import { ask, parentOf, pathIn, type FolderEntry, type Reading } from './folder';
import { IgnoreRules } from './ignored';
import { isDockerfile, isYaml, looksLikeCompose, namedByCompose, namedByDockerfile } from './named';

/** Tools make these again, and their contents belong to the user's computer. */
const GENERATED = new Set(['.git', 'node_modules', '.venv', 'venv', '__pycache__', '.DS_Store']);
/** Marks a Python virtual environment of any name. */
const VENV_MARK = 'pyvenv.cfg';
/** A name that only a rule for every file matches. */
const ANY_FILE = '\u0001';

export interface ChoiceOptions {
  readonly filesMax: number;
  /** The folder's path in its checkout, and the `.gitignore` texts above it by their folders, outermost first. */
  readonly above?: {
    readonly path: string;
    readonly rules: readonly (readonly [string, string])[];
  };
  /** Set if git tracks every file, as in a commit. */
  readonly isTracked?: boolean;
  /** Files to take even if git ignores them. */
  readonly named?: readonly string[];
}

export interface Choice {
  readonly files: readonly string[];
  /** The names of generated files and folders that are left out. */
  readonly generated: readonly string[];
  /** The paths that are left out because git ignores them. A folder's path ends with a slash. */
  readonly ignored: readonly string[];
}

export class TooManyFiles extends Error {
  /** `folder` has most of them, or is '' if none does. */
  constructor(readonly folder: string) {
    super(folder);
  }
}

/** The deepest path that has more than half of the files' weight, or ''. */
export function bulkiestFolder(weights: readonly (readonly [string, number])[]): string {
  const sums = new Map<string, number>();
  for (const [file, weight] of weights)
    for (let path = file; path !== ''; path = parentOf(path))
      sums.set(path, (sums.get(path) ?? 0) + weight);
  const half = weights.reduce((sum, [, weight]) => sum + weight, 0) / 2;
  return [...sums].find(([, sum]) => sum > half)?.[0] ?? '';
}

interface Opened {
  readonly entries: readonly (FolderEntry & { readonly path: string })[];
  readonly ignores: (name: string, isFolder: boolean) => boolean;
  readonly rules: IgnoreRules;
}

class Chooser {
  readonly files = new Set<string>();
  readonly generated = new Set<string>();
  private readonly opened = new Map<string, Opened>();
  private readonly followed = new Set<string>();

  constructor(private readonly options: ChoiceOptions) {}

  /** Ignored folders are never opened, so their size doesn't matter. */
  *take(folder: string, isWhole: boolean): Reading<void> {
    const { entries, ignores } = yield* this.open(folder);
    for (const { name, path, isFolder } of entries) {
      if (!isWhole && ignores(name, isFolder)) continue;
      if (isFolder) yield* this.take(path, isWhole);
      else this.add(path);
    }
  }

  /**
   * Takes what a path names. A folder brings its ignored files only if all of it is ignored: `COPY config` names
   * no ignored `config/local.yml`. Returns the files that it named directly.
   */
  *takeNamed(pattern: string): Reading<string[]> {
    let found = [{ path: '', isFolder: true }];
    for (const part of pattern.split('/')) {
      const folders = found.filter(({ isFolder }) => isFolder);
      found = [];
      for (const { path } of folders)
        for (const entry of (yield* this.open(path)).entries)
          if (entry.name === part || matchPath(part, entry.name)) found.push(entry);
    }
    for (const { path, isFolder } of found) {
      if (!isFolder) this.add(path);
      else if ((yield* this.open(path)).ignores(ANY_FILE, false)) yield* this.take(path, true);
    }
    return found.flatMap(({ path, isFolder }) => (isFolder ? [] : path));
  }

  /** Takes what a Dockerfile or Compose file names. */
  *follow(file: string): Reading<void> {
    if (isDockerfile(file)) {
      // `docker build -f docker/Dockerfile .` has the top folder as its context.
      const isInOwnFolder = /^\.?(docker|deploy|build)(\/|$)/.test(parentOf(file));
      yield* this.followDockerfile(file, parentOf(file));
      if (isInOwnFolder) yield* this.followDockerfile(file, '');
    }
    const text = isYaml(file) ? yield* this.textOf(file) : '';
    if (!looksLikeCompose(text)) return;
    const dotenv = yield* this.textOf(pathIn(parentOf(file), '.env'));
    for (const { path, context } of namedByCompose(file, text, dotenv).files)
      for (const found of yield* this.takeNamed(path))
        if (context !== undefined) yield* this.followDockerfile(found, context);
  }

  /** The paths that weren't taken, with one path for a folder that gave nothing. */
  ignored(): string[] {
    const used = new Set<string>();
    for (const file of this.files)
      for (let path = file; path !== '' && !used.has(path); path = parentOf(path)) used.add(path);
    const below = (folder: string): string[] => {
      const { entries, ignores } = this.opened.get(folder)!;
      return entries.flatMap(({ name, path, isFolder }) => {
        if (!used.has(path) && ignores(name, isFolder)) return isFolder ? `${path}/` : path;
        return isFolder ? below(path) : [];
      });
    };
    return below('');
  }

  private *followDockerfile(file: string, context: string): Reading<void> {
    const key = `${file}\0${context}`;
    if (this.followed.has(key)) return;
    this.followed.add(key);
    for (const { path } of namedByDockerfile(yield* this.textOf(file), context))
      yield* this.takeNamed(path);
  }

  private add(path: string): void {
    if (this.files.add(path).size > this.options.filesMax)
      throw new TooManyFiles(bulkiestFolder([...this.files].map((file) => [file, 1])));
  }

  private *textOf(path: string): Reading<string> {
    const bytes = yield* ask('read', path);
    return bytes ? decodeTextFile(bytes) : '';
  }

  /** A folder's parent must have been opened. */
  private *open(folder: string): Reading<Opened> {
    const known = this.opened.get(folder);
    if (known) return known;
    const { above = { path: '', rules: [] }, isTracked } = this.options;
    const listed = yield* ask('list', folder);
    const has = (name: string) => listed.some((entry) => entry.name === name);
    const inCheckout = [above.path, folder].filter(Boolean).join('/');
    let rules =
      folder === ''
        ? above.rules
            .reduce((all, [path, text]) => all.with(path, text), new IgnoreRules())
            .opened(above.path)
        : this.opened.get(parentOf(folder))!.rules;
    for (const file of isTracked ? [] : ['.git/info/exclude', '.gitignore'])
      if (has(file.split('/')[0]!))
        rules = rules.with(inCheckout, yield* this.textOf(pathIn(folder, file)));
    const isVenv = folder !== '' && has(VENV_MARK);
    if (isVenv) this.generated.add(folder);
    for (const { name } of listed) if (GENERATED.has(name)) this.generated.add(name);
    const entries = listed
      .filter(({ name }) => !isVenv && !GENERATED.has(name))
      .map((entry) => ({ ...entry, path: pathIn(folder, entry.name) }));
    const ignores = (name: string, isFolder: boolean) =>
      rules.ignores(pathIn(inCheckout, name), isFolder);
    return this.opened.set(folder, { entries, ignores, rules }).get(folder)!;
  }
}

/** Throws `TooManyFiles` as soon as that is certain. */
export function* chooseFiles(options: ChoiceOptions): Reading<Choice> {
  const chooser = new Chooser(options);
  yield* chooser.take('', false);
  for (const path of options.named ?? []) yield* chooser.takeNamed(path);
  // The loop also visits the files that it adds.
  if (!options.isTracked) for (const file of chooser.files) yield* chooser.follow(file);
  return {
    files: [...chooser.files],
    generated: [...chooser.generated],
    ignored: chooser.ignored(),
  };
}
