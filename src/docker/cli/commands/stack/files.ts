/** Loading of a stack's Compose files and the files they reference. */
import { rejection } from '../../../../api/index.ts';
import { dirOf } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { yamlText } from '../../compose/index.ts';
import {
  absolute,
  parseCompose,
  strings,
  type Compose,
  type ComposeFile,
  type ServiceContext,
} from '../../stack/index.ts';
import { linesOf } from '../container/environment.ts';
import { CliError } from '../../errors.ts';
import { errnoText, readUserBytes } from '../../files.ts';

type Env = Readonly<Record<string, string>>;
type EnvFiles = ServiceContext['envFiles'];

/** Blames an error on the contents of the stack's files. */
export const asInvalid = (error: CliError, files: readonly string[], env: Env): CliError =>
  error.because({
    kind: 'config-invalid',
    path: '',
    line: 0,
    message: error.message,
    input: { loader: 'stack', files, env },
  });

export function* readFiles(names: readonly string[], env: Env): Sys<ComposeFile[]> {
  const cwd = yield* sys.getcwd();
  const files: ComposeFile[] = [];
  for (const name of names) {
    const content =
      name === '-' ? yield* sys.readAll(0, { isHeld: true }) : yield* readUserBytes(name);
    const folder = name === '-' ? cwd : dirOf(absolute(cwd, name, ''));
    try {
      files.push({ folder, config: parseCompose(yamlText(content)) });
    } catch (error) {
      throw error instanceof CliError ? asInvalid(error, names, env) : error;
    }
  }
  return files;
}

/** Reads the variables of every `env_file`, by path. */
export function* readEnvFiles(compose: Compose, env: Env): Sys<EnvFiles> {
  const files = new Map<string, readonly string[]>();
  for (const service of Object.values(compose.services))
    for (const file of strings(service['env_file'])) {
      const path = absolute(compose.folder, file, env['HOME'] ?? '');
      files.set(path, linesOf(path, yield* readBytes(path), env));
    }
  return files;
}

export function* readBytes(path: string): Sys<Uint8Array> {
  const found = yield* sys.attempt(sys.readFile(path));
  if (!(found instanceof SysError)) return found;
  const error = new CliError(`open ${path}: ${errnoText(found)}`);
  throw found.errno === 'ENOENT' ? error.because(rejection('stack-file-missing', path)) : error;
}
