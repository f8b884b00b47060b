/** Masking of a stack's secrets and variables, for sharing. Settings that servers need to start are kept. */
import { isDict, labelsOf, type Dict } from '../../docker/cli/stack/loader.ts';
import { isSecretName } from '../secrets/index.ts';
import { toYaml } from './edit.ts';
import { databasePathIn } from './embedded.ts';
import { nodePath, parseStack } from './load.ts';
import { DEPLOYED_FILE } from './paths.ts';
import type { StackInput, StackPlan } from './plan.ts';
import { loadServices, readStack } from './read.ts';
import { StackRefusal } from './refusal.ts';
import { MASK, Secrets } from './secrets.ts';
import { dict, readDotenv, variableUses } from './variables.ts';

/** `values` also masks the variables that don't have a secret's name. */
export type Masking = 'secrets' | 'values';

/** Settings that a simulated server needs in order to start. */
const STRUCTURAL =
  /^(\w*PORT=\d{1,5}|(\w+_FILE|PGDATA)=\/.*|\w+_AUTH_METHOD=.*|\w+USER(NAME)?=(root|postgres)|[^=]+=(true|false|yes|no|0|1|))$/;
/** These are also the names of programs and default users, which commands need. */
const COMMON_WORDS = ['root', 'postgres', 'mysql', 'mariadb', 'redis', 'mongo'];
const LOGIN = /(USER(NAME)?|_DB|DATABASE)$/;
/** The settings whose contents Docker passes on. All others are names, numbers or keywords. */
const FREE_TEXT =
  /^(command|entrypoint|test|environment|labels|options|driver_opts|sysctls|path|x-(?!drydock$).*)$/;

const mapValues = <T, U>(entries: Record<string, T>, change: (value: T, key: string) => U) =>
  Object.fromEntries(Object.entries(entries).map(([key, value]) => [key, change(value, key)]));

/** Extension fields hold anchors and notes, which Docker ignores. */
const ownFields = (settings: Dict): Dict =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => !/^x-(?!drydock$)/.test(key)));

function maskSettings(value: unknown, secrets: Secrets): unknown {
  if (Array.isArray(value)) return value.map((item) => maskSettings(item, secrets));
  if (!isDict(value)) return value;
  return mapValues(value, (item, key) =>
    FREE_TEXT.test(key) ? secrets.maskSetting(item, key) : maskSettings(item, secrets),
  );
}

function isKept(name: string, value: string, services: Dict): boolean {
  if (STRUCTURAL.test(`${name}=${value}`)) return true;
  const isDatabase = /^[\w+:./-]+$/.test(value) && databasePathIn(value) !== undefined;
  const isService = Object.hasOwn(services, value.replace(/^http:\/\/|:\d+\/?$/g, ''));
  return !isSecretName(name) && (isDatabase || isService);
}

function withoutValues(services: Dict): Dict {
  return mapValues(services, (service) => {
    const given = labelsOf(dict(service)['environment']);
    const values = mapValues(given, (value, name) =>
      isKept(name, value, services) ? value : MASK,
    );
    return { ...dict(service), environment: Object.keys(given).length > 0 ? values : undefined };
  });
}

interface Stack {
  readonly config: Dict;
  /** Configuration files, by path. */
  readonly files: Record<string, string>;
  readonly variables: Record<string, string>;
}

/** A secret that one part names is also masked where another part repeats it. */
function maskStack({ config, files, variables }: Stack, masking: Masking) {
  const services = dict(config['services']);
  const logins = Object.values(services)
    .flatMap((service) => Object.entries(labelsOf(dict(service)['environment'])))
    .flatMap(([name, value]) => (LOGIN.test(name) && !isKept(name, value, services) ? value : []));
  const readable = masking === 'values' ? [] : logins;
  const secrets = new Secrets([...COMMON_WORDS, ...Object.keys(services), ...readable]);
  const maskEntry = (entry: unknown) =>
    isDict(entry) ? maskSettings(ownFields(entry), secrets) : entry;
  const maskAll = () => ({
    config: mapValues(ownFields(config), (section) =>
      // A section's keys are the user's names, and may look like settings.
      isDict(section) ? mapValues(section, maskEntry) : section,
    ),
    files: mapValues(files, (text) => secrets.maskFile(text)),
    variables: mapValues(variables, (value, name) => secrets.maskNamed(value, name)),
  });
  maskAll();
  secrets.maskRepeats(logins, variables);
  const stack = maskAll();
  if (masking === 'values')
    stack.config['services'] = withoutValues(dict(stack.config['services']));
  return { ...stack, secrets };
}

/** Masks the files that deploy a stack in a run, by their paths on the nodes. */
export function maskDeployment(
  { [DEPLOYED_FILE]: text = '', ...files }: Record<string, string>,
  masking: Masking,
): Record<string, string> {
  try {
    const stack = maskStack({ config: parseStack(text), files, variables: {} }, masking);
    return { ...stack.files, [DEPLOYED_FILE]: toYaml(stack.config) };
  } catch (error) {
    if (!(error instanceof StackRefusal)) throw error;
    // The user has edited the file in the run, and it is no longer YAML.
    return mapValues({ ...files, [DEPLOYED_FILE]: text }, (each) => new Secrets().maskFile(each));
  }
}

/** The stack as one file, without its comments, env files and build arguments. */
function flattened({ input, files: deployed }: StackPlan): Stack {
  const { stack, services } = loadServices(input);
  const merged = services.map(({ name, env }) => {
    const environment = mapValues(env, (value) => value.split('$').join('$$'));
    const settings = dict(dict(stack.config['services'])[name]);
    return [name, { ...settings, environment, env_file: undefined, build: undefined }] as const;
  });
  const configs = Object.entries(input.files).filter(([, text]) =>
    deployed.some((file) => file.text === text),
  );
  return {
    config: { ...stack.config, services: Object.fromEntries(merged) },
    files: Object.fromEntries(configs),
    variables: {
      ...Object.fromEntries(
        readDotenv(stack.files.get(nodePath('.env')) ?? '', { HOME: '/root', ...input.variables }),
      ),
      ...input.variables,
    },
  };
}

/** Returns a function that masks the stack's secrets in a text that quotes from it. */
export function quoteMasker(plan: StackPlan): (text: string) => string {
  const { secrets } = maskStack(flattened(plan), 'secrets');
  return (text) => secrets.maskText(text);
}

/** What the values showed is kept as facts. */
function masked(plan: StackPlan): StackInput {
  const { input, name, services: planned } = plan;
  const { config, files, variables: all } = maskStack(flattened(plan), 'values');
  const used = new Set([...variableUses(config)].map((use) => use.name));
  const variables = Object.entries(all).filter(([key]) => used.has(key));
  const secrets = [...used].filter(isSecretName).map((key) => [key, MASK] as const);
  const facts = planned
    .filter(({ isPlaceholder }) => isPlaceholder)
    .map(
      ({ name: key, needs, ports }) =>
        [
          key,
          {
            ...input.facts?.[key],
            placeholder: true,
            port: ports[0],
            needs: needs.map(({ service }) => service),
          },
        ] as const,
    );
  return {
    ...input,
    name,
    files: { ...files, [input.main]: toYaml(config) },
    variables: Object.fromEntries([...variables, ...secrets]),
    facts: { ...input.facts, ...Object.fromEntries(facts) },
  };
}

/** A masked value may have been the reason that a setting is safe, so warnings that masking adds are accepted. */
export function maskInput(plan: StackPlan): StackInput {
  const input = masked(plan);
  const reading = readStack(input);
  const facts = { ...input.facts };
  for (const { kind, service } of reading.kind === 'plan' ? reading.plan.warnings : [])
    if (!plan.warnings.some((each) => each.kind === kind && each.service === service))
      facts[service] = { ...facts[service], accept: [...(facts[service]?.accept ?? []), kind] };
  return { ...input, facts };
}
