/**
 * Where packages lie: beside the interpreter, in a user's own folder, or in a virtual environment, which is
 * known by the pyvenv.cfg above the program that was started (`Lib/site.py`, `Lib/venv`).
 */
import { joinPath } from '../../lib/go-compat/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { which } from '../servers/which.ts';
import { osErrorText } from './os-error.ts';

export interface Site {
  /** `3.10` */
  readonly short: string;
  /** `/usr/local`, `/opt/venv` */
  readonly prefix: string;
  /** Where pip installs to. */
  readonly folder: string;
  /** All that Python looks through. */
  readonly folders: readonly string[];
}

/** The folder below which `pip install --user` installs. */
export const userBase = (env: ProcessStart['env']): string =>
  env['PYTHONUSERBASE'] || `${(env['HOME'] ?? '/root').replace(/\/$/, '')}/.local`;

export function* siteOf({ argv, env }: ProcessStart, version: string): Sys<Site> {
  const short = version.split('.').slice(0, 2).join('.');
  const below = `/lib/python${short}/site-packages`;
  const prefix = yield* environmentAbove(argv[0] ?? '', env['PATH'] ?? '');
  if (prefix !== undefined) {
    const folder = `${prefix}${below}`;
    return { short, prefix, folder, folders: yield* withLinked([folder]) };
  }
  const own = `${userBase(env)}${below}`;
  const folder = `/usr/local${below}`;
  const folders = (yield* sys.exists(own)) ? [own, folder] : [folder];
  return { short, prefix: '/usr/local', folder, folders: yield* withLinked(folders) };
}

/** With the folders of projects that are installed where they lie (`pip install -e`). */
function* withLinked(folders: readonly string[]): Sys<readonly string[]> {
  const all = [...folders];
  for (const folder of folders) {
    const entries = yield* sys.attemptExcept(sys.readdir(folder), 'EINTR');
    if (entries instanceof SysError) continue;
    for (const { name } of entries)
      if (name.endsWith('.pth'))
        all.push(...(yield* sys.readText(`${folder}/${name}`)).split('\n').filter(Boolean));
  }
  return all;
}

function* absolute(path: string): Sys<string> {
  return joinPath(path.startsWith('/') ? '/' : yield* sys.getcwd(), path);
}

/** The virtual environment that a program belongs to. */
function* environmentAbove(program: string, path: string): Sys<string | undefined> {
  const name = program.replace(/.*\//, '');
  const places = program.includes('/') ? [program.replace(/\/[^/]*$/, '')] : path.split(':');
  for (const place of places) {
    const found = yield* sys.attempt(sys.access(`${place}/${name}`, { execute: true }));
    if (found instanceof SysError) continue;
    const above = yield* absolute(`${place}/..`);
    return (yield* sys.exists(`${above}/pyvenv.cfg`)) ? above : undefined;
  }
  return undefined;
}

const ACTIVATE = (prefix: string) => `VIRTUAL_ENV="${prefix}"
export VIRTUAL_ENV
_OLD_VIRTUAL_PATH="$PATH"
PATH="$VIRTUAL_ENV/bin:$PATH"
export PATH
deactivate () {
    PATH="$_OLD_VIRTUAL_PATH"
    export PATH
    unset VIRTUAL_ENV
}
`;

/** `python -m venv DIR...`, and virtualenv. */
export function* makeEnvironments(args: readonly string[], version: string): Sys<number> {
  const folders = args.filter((arg, i) => !arg.startsWith('-') && args[i - 1] !== '--prompt');
  if (folders.length === 0) {
    yield* sys.write(
      2,
      'usage: venv [-h] [--system-site-packages] ENV_DIR [ENV_DIR ...]\nvenv: error: the following arguments are required: ENV_DIR\n',
    );
    return 2;
  }
  const failed = yield* sys.attemptExcept(writeEnvironments(folders, version), 'EINTR');
  if (!(failed instanceof SysError)) return 0;
  yield* sys.write(2, `Error: ${osErrorText(failed)}\n`);
  return 1;
}

function* writeEnvironments(folders: readonly string[], version: string): Sys<void> {
  const short = version.split('.').slice(0, 2).join('.');
  const base = yield* which('python3', '/usr/local/bin:/usr/bin');
  for (const given of folders) {
    const prefix = yield* absolute(given);
    for (const folder of ['/bin', '/include', `/lib/python${short}/site-packages`])
      yield* sys.makeDirectories(`${prefix}${folder}`, 0o755);
    yield* sys.writeFile(
      `${prefix}/pyvenv.cfg`,
      `home = /usr/local/bin\ninclude-system-site-packages = false\nversion = ${version}\n`,
      0o644,
    );
    for (const name of ['python', 'python3', `python${short}`]) {
      const path = `${prefix}/bin/${name}`;
      yield* sys.attempt(sys.unlink(path), 'ENOENT');
      // uv brings its own interpreter. Any other is missing in an image that gets only the environment.
      if (base === undefined) yield* program(path, 'python3');
      else yield* sys.symlink(name === 'python' ? base : 'python', path);
    }
    for (const name of ['pip', 'pip3', `pip${short}`])
      yield* program(`${prefix}/bin/${name}`, 'pip');
    yield* sys.writeFile(`${prefix}/bin/activate`, ACTIVATE(prefix), 0o644);
  }
}

export function* virtualenv({ argv, env }: ProcessStart): Sys<number> {
  return yield* makeEnvironments(argv.slice(1), env['PYTHON_VERSION'] ?? '3.10.5');
}

function* program(path: string, name: string): Sys<void> {
  yield* sys.writeFile(path, `#!drydock ${name}\n`, 0o755);
  yield* sys.chmod(path, 0o755);
}
