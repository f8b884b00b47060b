/** Loading of a stack file with Docker's own loader, so that its settings and errors are those of a deployment. */
import type { ServiceSpec } from '../../api/index.ts';
import { NEWEST, SERVICE_NEEDS_IMAGE, valueIn, type Release } from '../../api/versions/index.ts';
import {
  absolute,
  CliError,
  envLines,
  isDict,
  loadCompose,
  Namespace,
  parseCompose,
  serviceSpec,
  strings,
  ValueError,
  withRelease,
  yamlText,
  type Compose,
  type Dict,
} from '../../docker/cli/stack/loader.ts';
import { encodeUtf8 } from '../../lib/base/index.ts';
import { dirOf, joinPath } from '../../lib/go-compat/index.ts';
import { syntaxErrorLine } from './edit.ts';
import { STACK_FOLDER } from './paths.ts';
import type { StackInput } from './plan.ts';
import { StackRefusal, STACK_LIMITS, type KeyPath } from './refusal.ts';
import { dict, dummiesFor, guessVariables, readDotenv, variableUses } from './variables.ts';
import { problemText, type StackAssumption } from './words.ts';

export interface LoadedStack {
  readonly engine: Release;
  /** The file before interpolation. */
  readonly config: Dict;
  readonly compose: Compose;
  readonly namespace: Namespace;
  readonly specs: ReadonlyMap<string, ServiceSpec>;
  /** The supplied files, by their paths on a node. */
  readonly files: ReadonlyMap<string, string>;
  readonly guessedVariables: ReadonlyMap<string, string>;
  /** Each later stage of reading adds its own assumptions. */
  readonly assumptions: StackAssumption[];
}

export const nodePath = (path: string): string => absolute(STACK_FOLDER, path, '/root');

/** The inverse of `nodePath`, for files in the stack's folder. */
export const userPath = (path: string): string =>
  `${path}/`.startsWith(`${STACK_FOLDER}/`) ? `.${path.slice(STACK_FOLDER.length)}` : path;

/** Calls the client's code, and returns its error message if it fails. */
function asClient<T extends object>(engine: Release, work: () => T): T | string {
  try {
    return withRelease(engine, work);
  } catch (error) {
    if (error instanceof CliError || error instanceof ValueError) return error.message;
    throw error;
  }
}

const PASTE_DAMAGE = [
  ['fence', /^```/],
  ['tab', /^ *\t/],
  ['no-break-space', /(^ *|:)\u00a0/],
] as const;

/** Explains the damage that copying from a web page does, which Docker's message doesn't name. */
function pasteHints(text: string): string[] {
  return PASTE_DAMAGE.flatMap(([kind, pattern]) => {
    const line = text.split('\n').findIndex((each) => pattern.test(each)) + 1;
    return line > 0 ? problemText({ kind, line }) : [];
  });
}

export function parseStack(text: string, engine = NEWEST): Dict {
  const config = asClient(engine, () => parseCompose(yamlText(encodeUtf8(text))));
  if (typeof config !== 'string') return config;
  // go-yaml often names the line on which the enclosing block starts, or none.
  const line = syntaxErrorLine(text) ?? Number(/\bline (\d+):/.exec(config)?.[1] ?? 1);
  throw new StackRefusal([config, ...pasteHints(text)].join('\n'), line);
}

function convert(
  config: Dict,
  env: Record<string, string>,
  namespace: Namespace,
  { files, engine }: Pick<LoadedStack, 'files' | 'engine'>,
) {
  const compose = loadCompose([{ folder: STACK_FOLDER, config }], env);
  const services = Object.entries(compose.services);
  const envFiles = new Map<string, string[]>();
  for (const path of services.flatMap(([, service]) =>
    strings(service['env_file']).map(nodePath),
  )) {
    const lines = asClient(engine, () => envLines(encodeUtf8(files.get(path) ?? ''), env));
    if (typeof lines === 'string') throw new StackRefusal(lines, undefined, userPath(path));
    envFiles.set(path, lines);
  }
  const ids = (section: Compose['secrets']) =>
    new Map(Object.entries(section).map(([key, entry]) => [namespace.nameOf(key, entry), key]));
  // The ID of a secret or config is its key in the file.
  const context = {
    compose,
    namespace,
    env,
    envFiles,
    secretIds: ids(compose.secrets),
    configIds: ids(compose.configs),
  };
  const specs = new Map<string, ServiceSpec>();
  for (const [name, service] of services) {
    const spec = asClient(engine, () => serviceSpec(name, service, context));
    // untranslated: Docker's error
    if (typeof spec === 'string') throw new CliError(`service ${name}: ${spec}`);
    specs.set(name, spec);
  }
  return { compose, specs };
}

/**
 * Finds the setting that causes an error, which Docker's messages rarely name. At each level, it bisects for
 * the shortest run of entries that still fails in the same way.
 */
function culprit(value: unknown, fails: (value: unknown) => boolean): KeyPath {
  if (!isDict(value) && !Array.isArray(value)) return [];
  const entries: [string, unknown][] = Object.entries(value);
  const build = (some: typeof entries) =>
    isDict(value) ? Object.fromEntries(some) : some.map(([, item]) => item);
  let low = 0;
  let high = entries.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (fails(build(entries.slice(0, middle)))) high = middle;
    else low = middle + 1;
  }
  if (low === 0) return [];
  const [key, item] = entries[low - 1]!;
  return [
    key,
    ...culprit(item, (part) => fails(build([...entries.slice(0, low - 1), [key, part]]))),
  ];
}

export function suppliedFiles({ files, main }: StackInput): Map<string, string> {
  const folders = dirOf(main)
    .split('/')
    .filter((name) => name !== '.');
  const located = Object.entries(files).map(([path, text]) => {
    const parts = path.split('/');
    let shared = 0;
    while (shared < folders.length && parts[shared] === folders[shared]) shared++;
    return [
      joinPath(STACK_FOLDER, '../'.repeat(folders.length - shared), ...parts.slice(shared)),
      text,
    ] as const;
  });
  return new Map(located);
}

export function loadStack(input: StackInput, config: Dict, name: string): LoadedStack {
  if (Object.keys(dict(config['services'])).length > STACK_LIMITS.services)
    throw new StackRefusal({ kind: 'services', limit: STACK_LIMITS.services }, ['services']);
  const { engine = NEWEST } = input;
  const files = suppliedFiles(input);
  const given = { HOME: '/root', ...input.variables };
  const dotenv = readDotenv(files.get(nodePath('.env')) ?? '', given);
  const uses = [...variableUses(config)];
  const unset = uses.filter((use) => !Object.hasOwn(given, use.name));
  const guessedVariables = guessVariables(
    unset.filter((use) => !use.hasDefault && !dotenv.has(use.name)),
  );
  const known = { ...Object.fromEntries(dotenv), ...given };
  const env = { ...Object.fromEntries(guessedVariables), ...known, ...dummiesFor(uses, known) };
  const namespace = new Namespace(name);
  const attempt = (part: unknown) =>
    asClient(engine, () => convert(part as Dict, env, namespace, { files, engine }));

  const loaded = attempt(config);
  if (typeof loaded === 'string') {
    // Services refer to the other sections, so they have to come last.
    const { services = {}, ...others } = config;
    throw new StackRefusal(
      loaded.trim(),
      culprit({ ...others, services }, (part) => attempt(part) === loaded),
    );
  }
  if (loaded.specs.size === 0) throw new StackRefusal({ kind: 'no-services' });
  // Docker 20.10 refuses such a service too, but only once it deploys.
  const needsImage = valueIn(NEWEST, SERVICE_NEEDS_IMAGE)!;
  for (const [service, { image }] of Object.entries(loaded.compose.services))
    if (!image) throw new StackRefusal(needsImage(service), ['services', service]);

  const assumptions = [...guessedVariables].map(([variable, value]): StackAssumption => ({
    kind: 'variable',
    name: variable,
    value,
  }));
  const names = [...dotenv.keys()].filter((key) => unset.some((use) => use.name === key));
  if (names.length > 0) assumptions.push({ kind: 'dotenv', names });
  return { ...loaded, engine, config, namespace, files, guessedVariables, assumptions };
}
