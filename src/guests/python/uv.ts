/**
 * Managers of Python projects: uv, poetry and pipenv. They install what a project's own file lists, by the
 * parts of pip.
 *
 * Knowingly different: a lock that they write names the project alone.
 */
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { errNotSimulated } from '../builders/stand-in.ts';
import { pip } from './pip.ts';
import { makeEnvironments } from './sites.ts';
import { tomlList } from './toml-list.ts';

const err = (text: string) => sys.write(2, `${text}\n`);

export function* projectTool(start: ProcessStart): Sys<number> {
  const tool = start.argv[0]!.replace(/.*\//, '');
  if (tool === 'uvx') return yield* refuse(tool, start.argv[1] ?? '');
  const args = start.argv
    .slice(1)
    .filter((arg) => !/^(-q|--quiet|--no-cache|--no-progress)$/.test(arg));
  const [command = '', ...rest] = args;
  if (/^(-V|--version|version)$/.test(command)) {
    const versions: Readonly<Record<string, string>> = {
      uv: 'uv 0.8.17',
      poetry: 'Poetry (version 1.8.3)',
      pipenv: 'pipenv, version 2023.12.1',
    };
    yield* sys.write(1, `${versions[tool]}\n`);
    return 0;
  }
  switch (command) {
    case 'pip':
      return yield* pip(
        start,
        rest.filter((arg) => arg !== '--system'),
      );
    case 'venv':
      return yield* makeEnvironments(rest.length > 0 ? rest : ['.venv'], versionOf(start));
    case 'sync':
    case 'install':
      return yield* installProject(tool, rest, start);
    case 'lock':
      return yield* lock(tool, rest);
    case 'add':
      return yield* pip(yield* inEnvironment(tool, start, []), ['install', ...rest]);
    case 'run':
      return yield* run(
        yield* inEnvironment(tool, start, rest),
        rest.filter((arg, i) => i > 0 || !arg.startsWith('-')),
      );
    case 'config':
    case 'cache':
    case 'self':
    case 'python':
    case 'env':
    case 'check':
      return 0;
    default:
      return yield* refuse(tool, command);
  }
}

const versionOf = ({ env }: ProcessStart) => env['PYTHON_VERSION'] ?? '3.10.5';

function* refuse(tool: string, command: string): Sys<number> {
  yield* errNotSimulated(`${tool}: not simulated: ${tool} ${command}`.trim());
  return 125;
}

/** uv has an environment of the project's own; so has poetry, unless it is told not to. */
function* inEnvironment(
  tool: string,
  start: ProcessStart,
  args: readonly string[],
): Sys<ProcessStart> {
  const { env } = start;
  const isShared =
    tool === 'poetry' ? env['POETRY_VIRTUALENVS_CREATE'] !== 'true' : args.includes('--system');
  // Poetry's own environment is simulated by the shared one, so PEP 668 doesn't apply.
  if (isShared && tool !== 'uv')
    return { ...start, argv: ['pip'], env: { ...env, PIP_BREAK_SYSTEM_PACKAGES: '1' } };
  const cwd = yield* sys.getcwd();
  const folder =
    env['UV_PROJECT_ENVIRONMENT'] ?? env['VIRTUAL_ENV'] ?? `${cwd === '/' ? '' : cwd}/.venv`;
  if (!(yield* sys.exists(`${folder}/pyvenv.cfg`)))
    yield* makeEnvironments([folder], versionOf(start));
  const path = `${folder}/bin:${env['PATH'] ?? '/usr/local/bin:/usr/bin:/bin'}`;
  return {
    ...start,
    argv: [`${folder}/bin/pip`],
    env: { ...env, PATH: path, VIRTUAL_ENV: folder },
  };
}

function* installProject(tool: string, args: readonly string[], start: ProcessStart): Sys<number> {
  const file = tool === 'pipenv' ? 'Pipfile' : 'pyproject.toml';
  const text = yield* sys.attemptExcept(sys.readText(file), 'EINTR');
  if (text instanceof SysError) {
    yield* err(
      tool === 'uv'
        ? 'error: No `pyproject.toml` found in current directory or any parent directory'
        : `${tool} could not find a ${file} file in ${yield* sys.getcwd()} or its parents`,
    );
    return tool === 'uv' ? 2 : 1;
  }
  const wishes = wishesIn(
    text,
    !/(^| )--(no-dev|no-default-groups|no-group[ =]dev|without|only|system|deploy)/.test(
      args.join(' '),
    ),
  );
  if (wishes.length === 0) return 0;
  return yield* pip(yield* inEnvironment(tool, start, args), ['install', '-q', ...wishes]);
}

/** Names and versions: a list of requirements, or a table of them as poetry and pipenv write it. */
function wishesIn(text: string, withDev: boolean): string[] {
  const listed = [
    ...(tomlList(text, 'dependencies') ?? []),
    ...((withDev && tomlList(text, 'dev')) || []),
  ].map((wish) => wish.split(';')[0]!.trim());
  const tables = text.matchAll(/^\[(packages|tool\.poetry\.dependencies)\]\n([^[]*)/gm);
  const tabled = [...tables].flatMap(([, , table = '']) =>
    [...table.matchAll(/^"?([\w.-]+)"?\s*=\s*(?:"([^"]*)"|\{.*?version\s*=\s*"([^"]*)")?/gm)].map(
      ([, name = '', version = '', inner = '']) => {
        const range = (version || inner).replace(/^\^/, '>=').replace(/^(?=\d)/, '==');
        return name === 'python' ? '' : `${name}${range === '*' ? '' : range}`;
      },
    ),
  );
  return [...listed, ...tabled].filter((wish) => wish !== '');
}

function* lock(tool: string, args: readonly string[]): Sys<number> {
  const file = { uv: 'uv.lock', poetry: 'poetry.lock' }[tool] ?? 'Pipfile.lock';
  if (args.includes('--check')) return (yield* sys.exists(file)) ? 0 : 1;
  if (!(yield* sys.exists(file))) yield* sys.writeFile(file, 'version = 1\n', 0o644);
  return 0;
}

function* run({ env }: ProcessStart, argv: readonly string[]): Sys<number> {
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  const pid = yield* sys.spawn({ path: '/usr/bin/env', argv: ['env', ...argv], env, fds });
  return (yield* sys.waitpid(pid)).exitCode ?? 1;
}
