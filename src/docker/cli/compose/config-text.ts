/** Output of `docker compose config` (docker/compose: cmd/compose/config.go). */
import {
  marshalJson,
  marshalYaml,
  sortedAsYaml,
  sortedByBytes,
  tabulate,
  compareText,
  goQuote,
  type GoOutput,
} from '../../../lib/go-compat/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { CliError } from '../errors.ts';
import { loadModel, loadProject, sortedServices, type LoadSteps } from './load-project.ts';
import { variablesOf, type NamedVariable } from './model/template.ts';
import { isDict, type Tree } from './model/tree.ts';
import { lockModel, lockProject, pinModel, pinProject } from './pin-images.ts';
import type { Project, ProjectOptions } from './project.ts';
import { anyOutput } from './typed/collections.ts';
import { checkContainerNames } from './typed/consistency.ts';
import { withPlatforms } from './typed/platforms.ts';
import { projectJson, projectYaml, serviceHash } from './typed/project-codec.ts';
import { COMPOSE_LOADER } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';
import { warn } from '../invocation.ts';
import { checkServices, onlyServices } from './converge/order.ts';

/**
 * Lists that `docker compose config` can print instead of the whole project. If several are requested, the
 * first one wins.
 */
export const CONFIG_LISTS = [
  'services',
  'volumes',
  'networks',
  'models',
  'hash',
  'profiles',
  'images',
  'variables',
  'environment',
] as const;
export type ConfigList = (typeof CONFIG_LISTS)[number];

export interface ConfigOptions {
  readonly list?: ConfigList | undefined;
  /** The value of `--hash`: the services whose config hashes to print, or "*" for all of them. */
  readonly hash?: string;
  /** The value of `--format`; '' if the flag was not given. */
  readonly format: string;
  readonly steps: LoadSteps;
  readonly locksDigests?: boolean;
  /** `--no-env-resolution`, which Compose 2 accepts without effect. */
  readonly keepsEnvFiles?: boolean;
  /** Separator between project and service in a built image's name: `-`, or `_` as in Compose v1. */
  readonly separator?: string;
  /** `--resolve-image-digests`: adds the digest to an image name. */
  readonly pin?: ((image: string) => Sys<string>) | undefined;
}

const lines = (words: readonly string[]) => words.map((word) => `${word}\n`).join('');

export function* configText(options: ProjectOptions, request: ConfigOptions): Sys<string> {
  const { list, steps, format } = request;
  const { resolvesForLists, skipsValidationForVariables } = inRelease(COMPOSE_LOADER);
  if (skipsValidationForVariables && options.services?.length) {
    const ignored = 'service filtering is not applied when';
    if (list === 'variables')
      yield* warn(`${ignored} --variables is set, variables from the full model will be rendered`);
    else if (!list && steps.interpolates === false)
      yield* warn(`${ignored} --no-interpolate is set, the full model will be rendered`);
  }
  const resolved = resolvesForLists && request.keepsEnvFiles ? 'never' : 'of all';
  if (list === 'variables') return yield* variablesText(options, request);
  if (list !== undefined) {
    const chosen = ['services', 'volumes', 'networks', 'models', 'hash'].includes(list)
      ? { ...options, services: [] }
      : options;
    if (list === 'services' && steps.interpolates === false) {
      const { services } = yield* loadModel(chosen, steps);
      return lines(isDict(services) ? Object.keys(services).toSorted(compareText) : []);
    }
    const needsFiles =
      list === 'environment' || (resolvesForLists && ['hash', 'images', 'profiles'].includes(list));
    const readsEnvFiles = needsFiles ? resolved : 'never';
    const project = yield* loadProject(chosen, { ...steps, readsEnvFiles });
    return listText(list, project, request);
  }
  if (steps.interpolates === false) return yield* modelText(options, request);
  let project = yield* loadProject(options, { ...steps, readsEnvFiles: resolved });
  if (request.pin) project = yield* pinProject(project, request.pin);
  if (steps.checks ?? true) checkContainerNames(project);
  if (request.locksDigests) project = yield* lockProject(project);
  const text = formatted(format, {
    yaml: () => projectYaml(project),
    json: () => projectJson(project),
  });
  // The output must itself be a valid Compose file, so dollar signs are escaped.
  return text.replaceAll('$', '$$$$');
}

function formatted(
  format: string,
  writers: Readonly<Record<'yaml' | 'json', () => string>>,
): string {
  if (format === '' || format === 'yaml') return writers.yaml();
  if (format === 'json') return writers.json();
  throw new CliError(`unsupported format ${goQuote(format)}`);
}

/**
 * Renders the raw YAML tree instead of a typed project, since uninterpolated variables may appear anywhere in
 * it.
 */
function* modelText(options: ProjectOptions, request: ConfigOptions): Sys<string> {
  const tree = yield* loadModel(options, request.steps);
  if (request.pin) yield* pinModel(tree, request.pin);
  if (request.locksDigests) yield* lockModel(tree);
  return formatted(request.format, {
    yaml: () => marshalYaml(anyOutput(tree, sortedAsYaml), 2, inRelease(COMPOSE_LOADER).yaml),
    json: () => marshalJson(anyOutput(tree, sortedByBytes), '  '),
  });
}

function listText(
  list: Exclude<ConfigList, 'variables'>,
  project: Project,
  { hash = '', separator = '-' }: ConfigOptions,
): string {
  const services = sortedServices(project);
  const names = (section: Readonly<Record<string, unknown>>) =>
    Object.keys(section).toSorted(compareText);
  switch (list) {
    case 'services':
      return lines(services.map(({ name }) => name));
    case 'volumes':
    case 'networks':
      return lines(names(project[list]));
    case 'models':
      return lines(Object.values(project.models).flatMap(({ model }) => model || []));
    case 'profiles': {
      const all = Object.values({ ...project.services, ...project.disabledServices });
      return lines(
        [...new Set(all.flatMap(({ profiles = [] }) => profiles))].toSorted(compareText),
      );
    }
    case 'images':
      return lines(
        services.map((service) => service.image || project.name + separator + service.name),
      );
    case 'environment':
      return lines(
        Object.entries(project.environment)
          .map(([name, value]) => `${name}=${value}`)
          .toSorted(compareText),
      );
    case 'hash':
      return hashes(project, hash);
  }
}

function hashes(declared: Project, wanted: string): string {
  const names = wanted === '*' ? Object.keys(declared.services) : wanted.split(',');
  let project = withPlatforms(declared, true);
  if (inRelease(COMPOSE_LOADER).resolvesForLists) {
    checkServices(project, names);
    project = onlyServices(project, names);
  }
  return lines(
    names.toSorted(compareText).map((name) => {
      if (Object.hasOwn(project.services, name))
        return `${name} ${serviceHash(project.services[name]!)}`;
      const why = name in project.disabledServices ? 'disabled' : 'not found';
      throw new CliError(`no such service: ${name}: ${why}`);
    }),
  );
}

function* variablesText(options: ProjectOptions, { steps, format }: ConfigOptions): Sys<string> {
  const found = new Map<string, NamedVariable>();
  const walk = (value: Tree): void => {
    if (typeof value === 'string')
      for (const variable of variablesOf(value)) found.set(variable.name, variable);
    else if (Array.isArray(value)) for (const item of value) walk(item);
    else if (isDict(value)) for (const item of Object.values(value)) walk(item);
  };
  walk(
    yield* loadModel(options, {
      ...steps,
      interpolates: false,
      validates: !inRelease(COMPOSE_LOADER).skipsValidationForVariables,
    }),
  );
  const variables = [...found.values()].toSorted((a, b) => compareText(a.name, b.name));
  const structs = (names: readonly [string, string, string, string]) =>
    variables.map((each): [string, GoOutput] => {
      const values = [each.name, each.defaultValue, each.presenceValue, each.isRequired];
      return [each.name, new Map(names.map((name, at) => [name, values[at]!]))];
    });
  if (format === 'yaml')
    return marshalYaml(
      sortedAsYaml(structs(['name', 'defaultvalue', 'presencevalue', 'required'])),
      4,
      inRelease(COMPOSE_LOADER).yaml,
    );
  if (format.toLowerCase() === 'json') {
    const fields = structs(['Name', 'DefaultValue', 'PresenceValue', 'Required']);
    return `${marshalJson(new Map(fields), '    ')}\n\n`;
  }
  if (!['', 'table', 'pretty'].includes(format.toLowerCase()))
    throw new CliError(`format value ${goQuote(format)} could not be parsed: parsing failed`);
  const rows = variables.map(({ name, defaultValue, presenceValue, isRequired }) =>
    [name, String(isRequired), defaultValue, presenceValue].join('\t'),
  );
  const table = ['NAME\tREQUIRED\tDEFAULT VALUE\tALTERNATE VALUE', ...rows];
  return tabulate(lines(table), 20);
}
