/** Repository discovery, configuration and refs. Models git 2.39 `setup.c`, `config.c`, `refs.c`. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { ToolExit, type Context } from '../tool.ts';

export interface Repository {
  readonly tool: Context;
  /** Root of the working tree; '' in a bare repository. */
  readonly top: string;
  readonly gitDir: string;
}

export function* fatal(tool: Context, text: string, status = 128): Sys<never> {
  yield* tool.flush();
  yield* tool.say(`fatal: ${text}\n`);
  throw new ToolExit(status);
}

export function* error(tool: Context, text: string, status = 1): Sys<never> {
  yield* tool.flush();
  yield* tool.say(`error: ${text}\n`);
  throw new ToolExit(status);
}

const NO_REPOSITORY = 'not a git repository (or any of the parent directories): .git';

/** Finds the repository in the directory `from` or one of its parents. */
export function* findRepository(tool: Context, from: string): Sys<Repository | undefined> {
  for (let folder = from; ; folder = folder.slice(0, folder.lastIndexOf('/'))) {
    if (yield* sys.exists(`${folder}/.git/HEAD`))
      return { tool, top: folder || '/', gitDir: `${folder}/.git` };
    if ((yield* sys.exists(`${folder}/HEAD`)) && (yield* sys.exists(`${folder}/objects`)))
      return { tool, top: '', gitDir: folder };
    if (folder === '') return undefined;
  }
}

export function* openRepository(tool: Context): Sys<Repository> {
  const cwd = yield* sys.getcwd();
  const found = yield* findRepository(tool, cwd === '/' ? '' : cwd);
  return found ?? (yield* fatal(tool, NO_REPOSITORY));
}

/** Reads a file's contents, with surrounding whitespace trimmed. */
export function* readLine(path: string): Sys<string | undefined> {
  const text = yield* sys.attempt(sys.readText(path));
  return text instanceof SysError ? undefined : text.trim();
}

// --- settings

/** A git config entry: its name (`section.key` or `section.name.key`) and its value. */
export type Setting = readonly [string, string];

export const configPath = (repo: Repository) => `${repo.gitDir}/config`;
export const globalConfigPath = (tool: Context) => `${tool.env['HOME'] ?? ''}/.gitconfig`;

export function* readConfig(path: string): Sys<Setting[]> {
  const text = yield* sys.attempt(sys.readText(path));
  if (text instanceof SysError) return [];
  const settings: Setting[] = [];
  let section = '';
  for (const line of text.split('\n')) {
    const [, name = '', sub] = /^\s*\[([\w.-]+)(?:\s+"(.*)")?\]/.exec(line) ?? [];
    if (name !== '')
      section = sub === undefined ? name.toLowerCase() : `${name.toLowerCase()}.${sub}`;
    const [, key, value] = /^\s*([A-Za-z][\w-]*)\s*(?:=\s*(.*?))?\s*$/.exec(line) ?? [];
    if (key !== undefined)
      settings.push([
        `${section}.${key.toLowerCase()}`,
        (value ?? 'true').replace(/^"(.*)"$/, '$1'),
      ]);
  }
  return settings;
}

/** Writes a setting to a config file, or removes the setting if `value` is omitted. */
export function* writeConfig(path: string, name: string, value?: string): Sys<boolean> {
  const before = yield* readConfig(path);
  const known = new Map(before);
  const had = known.has(name.toLowerCase()) || known.has(name);
  const settings = before.filter(([key]) => key !== name && key !== name.toLowerCase());
  if (value !== undefined) settings.push([name, value]);
  const sections = new Map<string, string[]>();
  for (const [key, each] of settings) {
    const cut = key.lastIndexOf('.');
    const [section = '', ...sub] = key.slice(0, cut).split('.');
    const title = sub.length === 0 ? `[${section}]` : `[${section} "${sub.join('.')}"]`;
    sections.set(title, [...(sections.get(title) ?? []), `\t${key.slice(cut + 1)} = ${each}\n`]);
  }
  yield* sys.writeFile(path, [...sections].map(([t, lines]) => `${t}\n${lines.join('')}`).join(''));
  return had;
}

export function* setting(tool: Context, name: string, repo?: Repository): Sys<string | undefined> {
  const own = repo ? yield* readConfig(configPath(repo)) : [];
  const all = [...(yield* readConfig(globalConfigPath(tool))), ...own, ...typedSettings(tool.args)];
  return new Map(all).get(name.toLowerCase());
}

/** Parses settings from the command line, as in `git -c user.name=Ann commit`. */
function typedSettings(args: readonly string[]): Setting[] {
  const settings: Setting[] = [];
  for (let i = 0; args[i]?.startsWith('-'); i++) {
    if (!/^-[cC]$/.test(args[i]!)) continue;
    const [name = '', value = 'true'] = (args[++i] ?? '').split(/=(.*)/s);
    if (args[i - 1] === '-c') settings.push([name.toLowerCase(), value]);
  }
  return settings;
}

// --- references

/** Returns the branch that is checked out, though it may have no commit yet; undefined for a detached HEAD. */
export function* currentBranch(repo: Repository): Sys<string | undefined> {
  const head = yield* readLine(`${repo.gitDir}/HEAD`);
  return /^ref: refs\/heads\/(.*)$/.exec(head ?? '')?.[1];
}

/** Resolves a ref such as `refs/heads/main` or HEAD to an object ID. */
export function* readRef(repo: Repository, name: string): Sys<string | undefined> {
  const text = yield* readLine(`${repo.gitDir}/${name}`);
  const inner = /^ref: (.*)$/.exec(text ?? '')?.[1];
  return inner === undefined ? text || undefined : yield* readLine(`${repo.gitDir}/${inner}`);
}

export function* writeRef(repo: Repository, name: string, text: string): Sys<void> {
  const path = `${repo.gitDir}/${name}`;
  yield* sys.makeParents(path, 0o755);
  yield* sys.writeFile(path, `${text}\n`);
}

export const headOf = (repo: Repository) => readRef(repo, 'HEAD');

/** Moves HEAD's branch, or a detached HEAD itself, and records the reason in the reflog. */
export function* moveHead(repo: Repository, id: string, why: string): Sys<void> {
  const branch = yield* currentBranch(repo);
  const before = yield* headOf(repo);
  yield* writeRef(repo, branch === undefined ? 'HEAD' : `refs/heads/${branch}`, id);
  yield* noteMove(repo, before, id, why);
}

/** Appends a line to the reflog. */
export function* noteMove(
  repo: Repository,
  before: string | undefined,
  after: string,
  why: string,
): Sys<void> {
  const path = `${repo.gitDir}/logs/HEAD`;
  yield* sys.makeParents(path, 0o755);
  const fd = yield* sys.open(path, { write: true, create: true, append: true });
  yield* sys.write(fd, `${before ?? '0'.repeat(40)} ${after} ${why}\n`);
  yield* sys.close(fd);
}

/** Lists the sorted ref names under a directory: `refs/heads` gives `main` and `feature/x`. */
export function* refsBelow(repo: Repository, folder: string): Sys<string[]> {
  const names: string[] = [];
  const open = [''];
  for (let prefix = open.pop(); prefix !== undefined; prefix = open.pop()) {
    const entries = yield* sys.attempt(sys.readdir(`${repo.gitDir}/${folder}/${prefix}`));
    if (entries instanceof SysError) continue;
    for (const { name, type } of entries)
      if (type === 'dir') open.push(`${prefix}${name}/`);
      else names.push(prefix + name);
  }
  return names.sort();
}
