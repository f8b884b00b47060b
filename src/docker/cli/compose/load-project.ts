/** Project loading for `docker compose` commands (docker/compose: cmd/compose, compose-go: loader). */
import type { EvidenceFact } from '../../../api/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { sys, onDeepStack, type Sys } from '../../../linux/kernel/index.ts';
import { CliError } from '../errors.ts';
import { warn as printWarning } from '../invocation.ts';
import { loadTree } from './model/load.ts';
import { normalize } from './model/normalize.ts';
import type { TreeDict } from './model/tree.ts';
import type { Project, ProjectOptions, ServiceConfig } from './project.ts';
import { findProject, type ProjectFiles } from './project-files.ts';
import { checkConsistency } from './typed/consistency.ts';
import { withServicesEnvironment, withServicesLabels } from './typed/env-files.ts';
import { projectOf } from './typed/project-codec.ts';
import {
  withProfiles,
  withSelectedServices,
  withServicesEnabled,
  withoutUnusedResources,
} from './typed/select.ts';
import { COMPOSE_LOADER } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';

/** Loading steps that the flags of `docker compose config` can turn off, such as `--no-interpolate`. */
export interface LoadSteps {
  readonly interpolates?: boolean;
  readonly normalizes?: boolean;
  readonly resolvesPaths?: boolean;
  readonly checks?: boolean;
  readonly validates?: boolean;
  /**
   * Controls which `env_file` entries are resolved: those of all services in the enabled profiles, none, or
   * (by default) only those of the requested services.
   */
  readonly readsEnvFiles?: 'of all' | 'never';
}

/** Prints warnings after loading finishes, even if it failed. */
function* withWarnings<T>(
  options: ProjectOptions,
  work: (warn: (text: string, fact?: EvidenceFact) => void) => Sys<T>,
): Sys<T> {
  const texts: string[] = [];
  const facts: EvidenceFact[] = [];
  try {
    return yield* work((text, fact) => {
      texts.push(text);
      if (fact) facts.push(fact);
    });
  } catch (error) {
    if (!(error instanceof CliError) || error.exitCode !== 1) throw error;
    error.evidence ??= { kind: 'config-invalid', path: '', line: 0, message: error.message };
    if (error.evidence.kind !== 'config-invalid') throw error;
    throw error.because({ ...error.evidence, input: { ...options, loader: 'compose' } });
  } finally {
    for (const fact of facts) yield* sys.evidence(fact);
    for (const text of texts) yield* printWarning(text);
  }
}

function* loadWith(
  options: ProjectOptions,
  steps: LoadSteps,
  warn: (text: string) => void,
  /** If true, loads only the raw YAML tree, without looking up any environment variables. */
  isPlain = false,
): Sys<{ readonly dict: TreeDict; readonly files: ProjectFiles }> {
  const { interpolates = true, normalizes = true, resolvesPaths = true } = steps;
  const files = yield* findProject(options, warn, { interpolates, normalizes });
  const environment = isPlain ? { COMPOSE_PROJECT_NAME: files.name } : files.environment;
  const loading = loadTree(files, {
    environment,
    home: options.env['HOME'] ?? '',
    warn,
    interpolates,
    resolvesPaths,
    isExtended: false,
    validates: steps.validates ?? true,
    folder: files.folder,
  });
  const dict = yield* onDeepStack(loading);
  if (Object.keys(dict).length === 0) throw new CliError('empty compose file');
  if (files.name === '') throw new CliError('project name must not be empty');
  if (normalizes) {
    dict['name'] = files.name;
    normalize(dict, (name) => (Object.hasOwn(environment, name) ? environment[name] : undefined));
  }
  return { dict, files };
}

/** Loads the Compose files as one merged YAML tree, for `config --no-interpolate`. */
export function* loadModel(options: ProjectOptions, steps: LoadSteps): Sys<TreeDict> {
  return yield* withWarnings(options, function* (warn) {
    return (yield* loadWith(options, steps, warn, true)).dict;
  });
}

export function* loadProject(options: ProjectOptions, steps: LoadSteps = {}): Sys<Project> {
  return yield* withWarnings(options, (warn) => load(options, steps, warn));
}

/** Loads a project for callers other than commands. Warnings go to a callback instead of being printed. */
export function* readProject(
  options: ProjectOptions,
  warn: (text: string, fact?: EvidenceFact) => void,
  steps: LoadSteps = {},
): Sys<Project> {
  return yield* load(options, steps, warn);
}

function* load(
  options: ProjectOptions,
  steps: LoadSteps,
  warn: (text: string) => void,
): Sys<Project> {
  const { dict, files } = yield* loadWith(options, steps, warn);
  const { name, folder: workingDir, environment, paths, profiles } = files;
  delete dict['name'];
  const loaded: Project = {
    ...projectOf(dict, { name, workingDir, environment }, warn),
    composeFiles: paths,
    profiles: [],
    disabledServices: {},
  };
  let project = withProfiles(loaded, profiles);
  if (steps.checks ?? true) {
    checkConsistency(project);
    project = withEqualScales(project);
  }
  const { readsEnvFiles } = steps;
  if (readsEnvFiles === 'of all') project = yield* withServicesEnvironment(project, warn);
  project = yield* withServicesLabels(
    project,
    warn,
    readsEnvFiles !== undefined && !inRelease(COMPOSE_LOADER).resolvesForLists,
  );
  const services = options.services ?? [];
  project = withSelectedServices(withServicesEnabled(project, services), services);
  if (!options.all) project = withoutUnusedResources(project);
  return readsEnvFiles === undefined ? yield* withServicesEnvironment(project, warn) : project;
}

/** Copies `scale` to the replica count under `deploy`. */
function withEqualScales(project: Project): Project {
  const align = (service: ServiceConfig): ServiceConfig =>
    service.scale === undefined || !service.deploy
      ? service
      : { ...service, deploy: { ...service.deploy, replicas: service.scale } };
  const services = Object.fromEntries(
    Object.entries(project.services).map(([name, service]) => [name, align(service)]),
  );
  return { ...project, services };
}

/** The services, sorted by name. */
export function sortedServices({ services }: Project): readonly ServiceConfig[] {
  return Object.values(services).toSorted((one, other) => compareText(one.name, other.name));
}
