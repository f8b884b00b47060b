/** Resolution of a file's relative paths against the project directory (compose-go: paths). */
import { joinPath } from '../../../../lib/go-compat/index.ts';
import { CliError } from '../../errors.ts';
import { isRemote } from './files.ts';
import { isDict, placesOf, type TreePath, type Tree, type TreeDict } from './tree.ts';

interface Context {
  readonly folder: string;
  readonly home: string;
}
type Resolve = (value: Tree, context: Context) => Tree;

const WINDOWS_ABSOLUTE = /^(?:[^/\\]:[/\\]|[/\\]{2})/;
const BUILT_ELSEWHERE = /:\/\/|^(?:service:|github\.com\/|git@)/;

export function expandHome(path: string, home: string): string {
  return path.startsWith('~') ? joinPath(home, path.slice(1)) : path;
}

const plain: Resolve = (value, context) => {
  if (Array.isArray(value)) return value.map((item) => plain(item, context));
  if (typeof value !== 'string') return value;
  const path = expandHome(value, context.home);
  return path === '' || path.startsWith('/') ? path : joinPath(context.folder, path);
};

/** Makes a path absolute. An absolute Windows path is left unchanged, since the engine may run on Windows. */
const foreign: Resolve = (value, context) => {
  if (typeof value !== 'string') return value;
  const path = expandHome(value, context.home);
  return path.startsWith('/') || WINDOWS_ABSOLUTE.test(path)
    ? path
    : joinPath(context.folder, path);
};

const buildContext: Resolve = (value, context) =>
  typeof value !== 'string' || BUILT_ELSEWHERE.test(value) ? value : plain(value, context);

/** Resolves the path of another Compose file. */
const otherFile: Resolve = (value, context) =>
  typeof value === 'string' && isRemote(value) ? value : plain(value, context);

const mount: Resolve = (value, context) => {
  if (!isDict(value) || value['type'] !== 'bind') return value;
  if (value['source'] === undefined)
    throw new CliError('invalid mount config for type "bind": field Source must not be empty');
  value['source'] = foreign(value['source'], context);
  return value;
};

/** Resolves the `device` path of a local volume that is really a bind mount (`o: bind` in `driver_opts`). */
const volume: Resolve = (value, context) => {
  if (!isDict(value) || value['driver'] !== 'local') return value;
  const options = value['driver_opts'];
  if (isDict(options) && options['o'] === 'bind' && options['device'] !== undefined)
    options['device'] = foreign(options['device'], context);
  return value;
};

const PATHS = placesOf<Resolve>({
  'services.*.build.context': buildContext,
  'services.*.build.additional_contexts.*': buildContext,
  'services.*.build.ssh.*': foreign,
  'services.*.env_file.*.path': plain,
  'services.*.label_file.*': plain,
  'services.*.extends.file': otherFile,
  'services.*.develop.watch.*.path': plain,
  'services.*.volumes.*': mount,
  'configs.*.file': foreign,
  'secrets.*.file': foreign,
  'include.path': plain,
  'include.project_directory': plain,
  'include.env_file': plain,
  'volumes.*': volume,
});

function resolve(value: Tree, path: TreePath<Resolve>, context: Context): Tree {
  if (path.item) return path.item(value, context);
  if (!path.leadsOn) return value;
  if (isDict(value))
    for (const [key, item] of Object.entries(value))
      value[key] = resolve(item, path.at(key), context);
  else if (Array.isArray(value))
    for (const [at, item] of value.entries()) value[at] = resolve(item, path.at('[]'), context);
  return value;
}

export function resolvePaths(dict: TreeDict, context: Context): void {
  resolve(dict, PATHS, context);
}
