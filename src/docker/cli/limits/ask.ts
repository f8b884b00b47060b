/**
 * Pre-build query for the parts of a Dockerfile that will not work in the simulator. Only Drydock's daemon
 * answers it.
 */
import { BUILD_LIMITS, type BuildLimit, type BuildLimitsQuestion } from '../../../api/index.ts';
import { joinPath } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { post } from '../client.ts';
import { ifPossible } from '../errors.ts';

export interface PlannedBuild {
  /** The build context, which is a directory on this host. */
  readonly context: string;
  /** The Dockerfile's path; '' for the default Dockerfile in the context. */
  readonly dockerfile: string;
  readonly args: ReadonlyMap<string, string>;
  readonly target: string;
}

/** Names of the context files that determine what the image installs and starts. */
const TELLING = /^(package\.json|go\.mod|pyproject\.toml)$|requirements[\w.-]*\.txt$|\.sh$/;
const SKIPPED = /^(\.git|node_modules|vendor|\.venv|__pycache__)$/;
const LEVELS_MAX = 4;
const FOLDERS_MAX = 200;
const FILES_MAX = 100;
const BYTES_MAX = 65_536;

/**
 * Asks the daemon which parts of a build are not simulated. Returns undefined if there is no Dockerfile or
 * the daemon cannot answer.
 */
export function* askBuildLimits({
  context,
  dockerfile,
  args,
  target,
}: PlannedBuild): Sys<readonly BuildLimit[] | undefined> {
  const text = yield* textOf(dockerfile || joinPath(context, 'Dockerfile'));
  if (text === undefined) return undefined;
  const question: BuildLimitsQuestion = {
    dockerfile: text,
    target,
    args: Object.fromEntries(args),
    files: Object.fromEntries(yield* tellingFiles(context)),
  };
  return yield* ifPossible(post<readonly BuildLimit[]>(BUILD_LIMITS, { body: question }));
}

export function* textOf(path: string): Sys<string | undefined> {
  const text = yield* sys.attemptExcept(sys.readText(path), 'EINTR');
  return text instanceof SysError ? undefined : text;
}

/**
 * Reads the build context files that determine what the image installs and starts. The result is keyed by
 * path, with the least deeply nested files first.
 */
export function* tellingFiles(context: string): Sys<Map<string, string>> {
  const found = new Map<string, string>();
  const folders = [''];
  for (let i = 0; i < folders.length && i < FOLDERS_MAX; i++) {
    const folder = folders[i]!;
    const entries = yield* sys.attemptExcept(sys.readdir(joinPath(context, folder)), 'EINTR');
    if (entries instanceof SysError) continue;
    for (const { name, type } of entries) {
      const path = folder === '' ? name : `${folder}/${name}`;
      if (type === 'dir' && !SKIPPED.test(name) && path.split('/').length < LEVELS_MAX)
        folders.push(path);
      if (type !== 'file' || !TELLING.test(name) || found.size >= FILES_MAX) continue;
      const stat = yield* sys.attempt(sys.stat(joinPath(context, path)));
      if (stat instanceof SysError || stat.size > BYTES_MAX) continue;
      const text = yield* textOf(joinPath(context, path));
      if (text !== undefined) found.set(path, text);
    }
  }
  return found;
}
