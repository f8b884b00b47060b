/** Loading of a stack's Compose files and the files they reference. */
import { dirOf } from '../../../../lib/go-compat';
import { SysError, sys, type Sys } from '../../../../linux/kernel';
import { yamlText } from '../../compose';
import {
  absolute,
  parseCompose,
  strings,
  type Compose,
  type ComposeFile,
  type ServiceContext,
} from '../../stack';
import { linesOf } from '../container/environment';
import { CliError } from '../../errors';
import { errnoText, readUserBytes } from '../../files';

type Env = Readonly<Record<string, string>>;
type EnvFiles = ServiceContext['envFiles'];

export function* readFiles(names: readonly string[]): Sys<ComposeFile[]> {
  const cwd = yield* sys.getcwd();
  const files: ComposeFile[] = [];
  for (const name of names) {
    const content = name === '-' ? yield* sys.readAll(0) : yield* readUserBytes(name);
    const folder = name === '-' ? cwd : dirOf(absolute(cwd, name, ''));
    files.push({ folder, config: parseCompose(yamlText(content)) });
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
  if (found instanceof SysError) throw new CliError(`open ${path}: ${errnoText(found)}`);
  return found;
}
