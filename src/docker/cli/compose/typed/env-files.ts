/**
 * Resolution of services' `env_file` and `label_file` into variables and labels (compose-go:
 * WithServicesEnvironmentResolved).
 */
import { rejection } from '../../../../api/index.ts';
import { decodeUtf8 } from '../../../../lib/base/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { envLines } from '../../env-file.ts';
import { CliError } from '../../errors.ts';
import { readUserBytes } from '../../files.ts';
import { ValueError } from '../../value-error.ts';
import { readDotEnv } from '../model/dotenv.ts';
import { statIfAny } from '../model/files.ts';
import type { Variables } from '../model/template.ts';
import type { EnvFile, Mapping, Project, ServiceConfig } from '../project.ts';

type Found = Map<string, string>;

const valueIn = (variables: Readonly<Record<string, string | null>> | undefined, name: string) =>
  variables && Object.hasOwn(variables, name) ? (variables[name] ?? undefined) : undefined;

function* readFile(
  { path, format }: Pick<EnvFile, 'path' | 'format'>,
  found: Found,
  variables: Variables,
  known: Mapping = {},
): Sys<void> {
  const bytes = yield* readUserBytes(path);
  if (format === 'raw') {
    try {
      for (const line of envLines(bytes, known)) {
        const mark = line.indexOf('=');
        found.set(line.slice(0, mark), line.slice(mark + 1));
      }
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      throw new CliError(`failed to parse env_file ${path}: ${error.message}`);
    }
    return;
  }
  if (format) throw new CliError(`unsupported env_file format "${format}"`);
  try {
    readDotEnv(decodeUtf8(bytes), found, variables);
  } catch (error) {
    if (!(error instanceof ValueError)) throw error;
    throw new CliError(`failed to read ${path}: ${error.message}`);
  }
}

function* withEnvironment(
  service: ServiceConfig,
  environment: Mapping,
  warn: Variables['warn'],
): Sys<ServiceConfig> {
  const own: Record<string, string | null> = {};
  for (const [name, value] of Object.entries(service.environment ?? {}))
    own[name] = value ?? valueIn(environment, name) ?? null;
  const found: Found = new Map();
  for (const [name, value] of Object.entries(own)) if (value !== null) found.set(name, value);
  const known = { ...Object.fromEntries(found), ...environment };
  const variables: Variables = {
    get: (name) => valueIn(environment, name) ?? valueIn(own, name),
    warn,
  };
  for (const file of service.env_file ?? []) {
    if (!(yield* statIfAny(file.path))) {
      if (!file.required) continue;
      throw new CliError(
        `env file ${file.path} not found: stat ${file.path}: no such file or directory`,
      ).because(rejection('no-env-file', file.path));
    }
    yield* readFile(file, found, variables, known);
  }
  const { env_file: _files, ...rest } = service;
  return { ...rest, environment: { ...Object.fromEntries(found), ...own } };
}

/** Merges each service's env files into its environment and drops the file references. */
export function* withServicesEnvironment(project: Project, warn: Variables['warn']): Sys<Project> {
  const services: Record<string, ServiceConfig> = {};
  for (const [name, service] of Object.entries(project.services))
    services[name] = yield* withEnvironment(service, project.environment, warn);
  return { ...project, services };
}

export function* withServicesLabels(
  project: Project,
  warn: Variables['warn'],
  forgetsFiles: boolean,
): Sys<Project> {
  const services: Record<string, ServiceConfig> = {};
  for (const [name, service] of Object.entries(project.services)) {
    const { label_file: files = [], ...other } = service;
    const rest = forgetsFiles ? other : service;
    const found: Found = new Map();
    for (const path of files) {
      if (!(yield* statIfAny(path)))
        throw new CliError(`label file ${path} not found: stat ${path}: no such file or directory`);
      yield* readFile({ path }, found, { get: (key) => found.get(key), warn });
    }
    const labels = { ...Object.fromEntries(found), ...service.labels };
    services[name] = Object.keys(labels).length === 0 ? rest : { ...rest, labels };
  }
  return { ...project, services };
}
