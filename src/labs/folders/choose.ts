/** The choice of a folder's files: what git would track, the project's env files, and what the user includes. */
import { ignoreRules, readIgnoreFile } from '../../api/index.ts';
import { baseOf, joinPath, matchPath } from '../../lib/go-compat/index.ts';
import { decodeTextFile } from '../files/index.ts';
import { isClassFolder, isTeacherCopy } from './class-files.ts';
import { isEnvFile } from './env-file.ts';
import {
  ask,
  parentOf,
  pathIn,
  type FolderEntry,
  type FolderFile,
  type Reading,
} from './folder.ts';
import { IgnoreRules } from './ignored.ts';
import {
  isDockerfile,
  isYaml,
  looksLikeCompose,
  namedByCompose,
  namedByDockerfile,
  type Named,
} from './named.ts';

/** Tools make these again, and their contents belong to the user's computer. */
const GENERATED = new Set(['.git', 'node_modules', '.venv', 'venv', '__pycache__', '.DS_Store']);
/** Marks a Python virtual environment of any name. */
const VENV_MARK = 'pyvenv.cfg';
/** Files that only keep a folder in git. */
const PLACEHOLDER = /^(\.(git)?keep|\.gitignore|readme(\.\w+)?)$/i;
/** The builder gets these even if `.dockerignore` lists them. */
// untranslated: file names
const BUILD_FILES = ['Dockerfile', 'dockerfile', '.dockerignore'];
/** Docker reads these without being told. */
const STARTING_POINT = /^(Dockerfile|(docker-)?compose(\.override)?\.ya?ml)$/;

export interface ChoiceOptions {
  readonly filesMax: number;
  /** The folder's path in its checkout, and the `.gitignore` texts above it by their folders, outermost first. */
  readonly above?: {
    readonly path: string;
    readonly rules: readonly (readonly [string, string])[];
  };
  /** Set if git tracks every file, as in a commit. */
  readonly isTracked?: boolean;
  /** Set if the files are only graded, so that a class's folder and a teacher's copy are taken too. */
  readonly isForGrading?: boolean;
  /** Files and folders that the user adds, to be taken as they are. They may have wildcards. */
  readonly include?: readonly string[];
  /** Set to take only what `.dockerignore` lets into a build of the folder's `Dockerfile`. */
  readonly isBuildContext?: boolean;
}

/** In each list, a folder's path ends with a slash. */
export interface Choice {
  readonly files: readonly string[];
  /** The files that `include` names. */
  readonly added: readonly string[];
  /** The entries of `include` that gave no file. */
  readonly unmatched: readonly string[];
  /** Compose files that are left out. They still say which of the other files have secrets. */
  readonly beside: readonly FolderFile[];
  /** The names of generated files and folders that are left out. */
  readonly generated: readonly string[];
  /** The paths that are left out because git ignores them. */
  readonly ignored: readonly string[];
  /** The ignored paths that Docker would read. Each can be given to `include`. */
  readonly needed: readonly string[];
  /** The paths that are left out because they aren't in the build context. */
  readonly outside: readonly string[];
  /** A class's folders and a teacher's copies, which even `include` doesn't take. The top folder is "./". */
  readonly teacherOnly: readonly string[];
}

export class TooManyFiles extends Error {
  readonly folder: string;

  /** `folder` has most of them, or is '' if none does. */
  constructor(folder: string) {
    super(folder);
    this.folder = folder;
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

interface Entry extends FolderEntry {
  readonly path: string;
  readonly isIgnored: boolean;
}

interface Opened {
  readonly entries: readonly Entry[];
  readonly rules: IgnoreRules;
}

const TOP: Entry = { name: '', path: '', isFolder: true, isIgnored: false };
const shown = ({ path, isFolder }: Entry) => (isFolder ? `${path || '.'}/` : path);

class Chooser {
  private readonly options: ChoiceOptions;
  readonly files = new Set<string>();
  readonly added = new Set<string>();
  readonly generated = new Set<string>();
  readonly outside = new Set<string>();
  readonly teacherOnly = new Set<string>();
  readonly beside: FolderFile[] = [];
  private readonly wanted = new Map<string, Entry>();
  private readonly opened = new Map<string, Opened>();
  private readonly followed = new Set<string>();
  private isOutside: (entry: Entry) => boolean = () => false;

  constructor(options: ChoiceOptions) {
    this.options = options;
  }

  /** Throws, as a build does, if `.dockerignore` has a mistake. */
  *limitToContext(): Reading<void> {
    const listed = yield* ask('list', '');
    const own = listed.find(({ name }) => name === 'Dockerfile.dockerignore');
    const file = own?.name ?? '.dockerignore';
    const rules = ignoreRules(readIgnoreFile(yield* this.textOf(file)));
    if ('patternError' in rules) throw new Error(`${file}: ${rules.patternError}`);
    this.isOutside = ({ path, isFolder }) =>
      !BUILD_FILES.includes(path) &&
      rules.matches(path) !== false &&
      !(isFolder && rules.mayHaveExceptionBelow(path));
  }

  /** Returns the files that it took. Ignored folders are never opened, so their size doesn't matter. */
  *take(entry: Entry, isWhole: boolean, taken: string[] = []): Reading<string[]> {
    if (!entry.isFolder) {
      taken.push(entry.path);
      if (this.files.add(entry.path).size > this.options.filesMax)
        throw new TooManyFiles(bulkiestFolder([...this.files].map((file) => [file, 1])));
    } else
      for (const child of yield* this.open(entry))
        if (isWhole || !child.isIgnored) yield* this.take(child, isWhole, taken);
    return taken;
  }

  /** Returns whether the path gave a file. */
  *include(written: string): Reading<boolean> {
    const path = joinPath('.', written);
    const found = path === '.' ? [TOP] : yield* this.find(path, true);
    const taken: string[] = [];
    for (const entry of written === '' ? [] : found) yield* this.take(entry, true, taken);
    for (const file of taken) this.added.add(file);
    return taken.length > 0;
  }

  /** Follows what a Dockerfile or Compose file names. */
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
    for (const named of namedByCompose(file, text, dotenv).files)
      // An image doesn't use what Compose mounts.
      if (!this.options.isBuildContext || named.role === 'env' || named.role === 'secret')
        yield* this.followNamed(named);
  }

  /** The paths that weren't taken, with one path for a folder that gave nothing. */
  leftOut(): Pick<Choice, 'ignored' | 'needed'> {
    const used = new Set<string>();
    for (const file of this.files)
      for (let path = file; path !== '' && !used.has(path); path = parentOf(path)) used.add(path);
    const below = (folder: string): string[] =>
      (this.opened.get(folder)?.entries ?? []).flatMap((entry) =>
        entry.isIgnored && !used.has(entry.path) ? shown(entry) : below(entry.path),
      );
    const isCovered = (path: string): boolean =>
      path !== '' && (this.wanted.has(parentOf(path)) || isCovered(parentOf(path)));
    const needed = [...this.wanted.values()].filter(
      ({ path, isFolder }) =>
        !isCovered(path) &&
        (isFolder ? below(path).length > 0 || !used.has(path) : !used.has(path)),
    );
    return { ignored: below(''), needed: needed.map(shown).sort() };
  }

  /** Takes env files and secret files, and notes the other ignored files as needed. */
  private *followNamed({ path, role, context }: Named): Reading<void> {
    for (const entry of yield* this.find(path)) {
      const getsStandIns = role === 'secret' || role === 'env';
      if (getsStandIns || (!entry.isFolder && isEnvFile(entry.path))) yield* this.take(entry, true);
      else if (entry.isIgnored || (yield* this.hasOnlyIgnored(entry)))
        this.wanted.set(entry.path, entry);
      if (context !== undefined && !entry.isFolder)
        yield* this.followDockerfile(entry.path, context);
    }
  }

  /** `COPY config` doesn't need an ignored `config/local.yml`, but `COPY dist` needs `dist/*`. */
  private *hasOnlyIgnored(entry: Entry): Reading<boolean> {
    const entries = entry.isFolder ? yield* this.open(entry) : [];
    const contents = entries.filter(({ name }) => !PLACEHOLDER.test(name));
    return contents.length > 0 && contents.every(({ isIgnored }) => isIgnored);
  }

  private *followDockerfile(file: string, context: string): Reading<void> {
    const key = `${file}\0${context}`;
    if (this.followed.has(key)) return;
    this.followed.add(key);
    for (const named of namedByDockerfile(yield* this.textOf(file), context))
      yield* this.followNamed(named);
  }

  /** With `prefersName`, a part such as `[id]` is a wildcard only if no entry has that name. */
  private *find(pattern: string, prefersName = false): Reading<Entry[]> {
    let found = [TOP];
    for (const part of pattern.split('/')) {
      const entries: Entry[] = [];
      for (const folder of found) if (folder.isFolder) entries.push(...(yield* this.open(folder)));
      const isName = prefersName && entries.some(({ name }) => name === part);
      found = entries.filter(({ name }) => name === part || (!isName && matchPath(part, name)));
    }
    return found;
  }

  private *textOf(path: string): Reading<string> {
    const bytes = yield* ask('read', path);
    return bytes ? decodeTextFile(bytes) : '';
  }

  private *rulesIn(folder: string, listed: readonly FolderEntry[]): Reading<IgnoreRules> {
    const { above = { path: '', rules: [] } } = this.options;
    let rules =
      folder === ''
        ? above.rules
            .reduce((all, [path, text]) => all.with(path, text), new IgnoreRules())
            .opened(above.path)
        : this.opened.get(parentOf(folder))!.rules;
    for (const file of this.options.isTracked ? [] : ['.git/info/exclude', '.gitignore'])
      if (listed.some(({ name }) => name === file.split('/')[0]))
        rules = rules.with(this.inCheckout(folder), yield* this.textOf(pathIn(folder, file)));
    return rules;
  }

  private inCheckout(path: string): string {
    return [this.options.above?.path, path].filter(Boolean).join('/');
  }

  /** Returns the entries that may be taken. A folder's parent must have been opened. */
  private *open(folder: Entry): Reading<readonly Entry[]> {
    const known = this.opened.get(folder.path);
    if (known) return known.entries;
    let listed = yield* ask('list', folder.path);
    const isVenv = folder !== TOP && listed.some(({ name }) => name === VENV_MARK);
    const isClass = !this.options.isForGrading && (yield* isClassFolder(folder.path, listed));
    if (isVenv) this.generated.add(folder.path);
    if (isClass) this.teacherOnly.add(shown(folder));
    if (isVenv || isClass) listed = [];
    const rules = yield* this.rulesIn(folder.path, listed);
    const entries: Entry[] = [];
    for (const { name, isFolder, isIgnored: byGit } of listed) {
      const path = pathIn(folder.path, name);
      const isIgnored =
        folder.isIgnored || (byGit ?? rules.ignores(this.inCheckout(path), isFolder));
      const entry = { name, isFolder, path, isIgnored };
      const isOutside = this.isOutside(entry);
      if (GENERATED.has(name)) this.generated.add(name);
      else if (!this.options.isForGrading && isTeacherCopy(name))
        this.teacherOnly.add(shown(entry));
      else if (isOutside) this.outside.add(shown(entry));
      else entries.push(entry);
      if (!isFolder && !folder.isIgnored && (isIgnored || isOutside))
        yield* this.noteLeftOut(entry, isOutside);
    }
    this.opened.set(folder.path, { entries, rules });
    return entries;
  }

  private *noteLeftOut(entry: Entry, isOutside: boolean): Reading<void> {
    const { path } = entry;
    const isRead = this.options.isBuildContext
      ? path === 'Dockerfile'
      : STARTING_POINT.test(baseOf(path));
    if (isRead && !isOutside) this.wanted.set(path, entry);
    const data = isYaml(path) ? yield* ask('read', path) : undefined;
    if (data && looksLikeCompose(decodeTextFile(data))) this.beside.push({ path, data });
  }
}

/** Throws `TooManyFiles` as soon as that is certain. */
export function* chooseFiles(options: ChoiceOptions): Reading<Choice> {
  const chooser = new Chooser(options);
  if (options.isBuildContext) yield* chooser.limitToContext();
  yield* chooser.take(TOP, false);
  const unmatched: string[] = [];
  for (const path of options.include ?? [])
    if (!(yield* chooser.include(path))) unmatched.push(path);
  // The loop also visits the files that it adds.
  if (!options.isTracked) for (const file of chooser.files) yield* chooser.follow(file);
  return {
    files: [...chooser.files],
    added: [...chooser.added],
    unmatched,
    beside: chooser.beside.filter(({ path }) => !chooser.files.has(path)),
    generated: [...chooser.generated],
    ...chooser.leftOut(),
    outside: [...chooser.outside],
    teacherOnly: [...chooser.teacherOnly],
  };
}
