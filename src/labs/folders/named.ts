/** The paths that Dockerfiles and Compose files name. A file with a mistake names as much as can be read. */
import { parseDocument } from 'yaml';
import { parseDockerfile } from '../../docker/engine/build/dockerfile/dockerfile.ts';
import { recordOf } from '../../lib/base/index.ts';
import { baseOf, joinPath } from '../../lib/go-compat/index.ts';
import { variablesIn } from './env-file.ts';
import { parentOf } from './folder.ts';

export interface Named {
  /** From the top of the folder. It may have wildcards. */
  readonly path: string;
  readonly role: 'env' | 'secret' | 'dockerfile' | 'other';
  /** A Dockerfile's build context. */
  readonly context?: string;
}

export const isDockerfile = (path: string): boolean =>
  /^(docker|container)file([._-]|$)|\.(docker|container)file$/i.test(baseOf(path)) &&
  !/\.(dockerignore|md)$/i.test(path);
export const isYaml = (path: string): boolean => /\.ya?ml$/i.test(path);
export const looksLikeCompose = (text: string): boolean =>
  /^[\ufeff \t{]*["']?(services|include|secrets)["']?[ \t]*:/m.test(text);

/** A variable without a known value becomes a wildcard, because the shell may set it. */
function expanded(text: string, variables: ReadonlyMap<string, string>): string {
  return text.replace(
    /\$(?:\{(\w+)(?::?-([^{}]*)|[^{}]*)\}|(\w+))/g,
    (_, braced?: string, fallback?: string, bare?: string) =>
      variables.get(braced ?? bare!) || (fallback ?? '*'),
  );
}

/** `base` itself is never named, as in `COPY . .` and `COPY * .`. Neither is anything outside the folder. */
function resolved(base: string, written: string): string[] {
  const relative = joinPath('.', written).replace(/(^|\/)[*.]*\*[*.]*$/, '');
  const path = joinPath(base, relative);
  return /^(\.\.(\/|$))*\.?$/.test(relative) || /^(\.\.?(\/|$)|$)/.test(path) ? [] : [path];
}

function instructionsOf(text: string) {
  try {
    return parseDockerfile(text).lines;
  } catch {
    return [];
  }
}

/** The sources of `COPY`, `ADD` and bind mounts. */
export function namedByDockerfile(text: string, context: string): Named[] {
  const variables = new Map<string, string>();
  const unquoted = (word: string) => expanded(word.replace(/["']/g, ''), variables);
  const sources = instructionsOf(text).flatMap(({ command, flags, args, original }) => {
    if (command === 'arg' || command === 'env')
      for (const [, name, value] of original.matchAll(/\s(\w+)=(\S+)/g))
        variables.set(name!, unquoted(value!));
    const own = flags.filter((flag) => !/\bfrom=/.test(flag));
    if (command === 'run')
      return own
        .flatMap((flag) => /[=,](?:source|src)=([^,]+)/.exec(flag)?.[1] ?? [])
        .map(unquoted);
    const isCopy = (command === 'copy' || command === 'add') && own.length === flags.length;
    return isCopy ? args.slice(0, -1).map(unquoted) : [];
  });
  return sources
    .flatMap((source) => resolved(context, source))
    .map((path) => ({ path, role: 'other' }));
}

function documentOf(text: string) {
  try {
    const options = { merge: true, uniqueKeys: false, logLevel: 'silent' } as const;
    return recordOf(parseDocument(text, options).toJS({ maxAliasCount: 10_000 }));
  } catch {
    return {};
  }
}

const valuesOf = (value: unknown) => Object.values(recordOf(value));
/** The texts of a setting that may be a text, an object with `key`, or a list of either. */
const textsOf = (value: unknown, key = ''): string[] =>
  [value]
    .flat()
    .flatMap((each) => (typeof each === 'string' ? each : recordOf(each)[key]))
    .filter((each) => typeof each === 'string');

/**
 * The files of a Compose or stack file, and the variables that supply its secrets. `dotenv` is the text of the
 * `.env` beside it, which Compose reads without being told.
 */
export function namedByCompose(file: string, text: string, dotenv = '') {
  const { services, secrets, configs, include } = documentOf(text);
  const base = parentOf(file);
  const variables = new Map([...variablesIn(dotenv), ['PWD', '.']]);
  const local = (written: string) => expanded(written, variables).replaceAll('\\', '/');
  const named = (role: Named['role'], paths: readonly string[], from = base): Named[] =>
    paths
      .map(local)
      .flatMap((path) => (/^[/~]/.test(path) ? [] : resolved(from, path)))
      .map((path) => ({ path, role }));
  const ofBuild = (build: unknown): Named[] => {
    // untranslated: a file name
    const { dockerfile = 'Dockerfile', dockerfile_inline, additional_contexts } = recordOf(build);
    const [written = '.'] = textsOf(build, 'context');
    const context = joinPath(base, local(written));
    const more = Array.isArray(additional_contexts)
      ? additional_contexts
      : valuesOf(additional_contexts);
    return [
      ...named('other', [written, ...textsOf(more).map((each) => each.replace(/^[^=]*=/, ''))]),
      ...named('dockerfile', textsOf(dockerfile), context).map((each) => ({ ...each, context })),
      ...textsOf(dockerfile_inline).flatMap((inline) => namedByDockerfile(inline, context)),
    ];
  };
  const ofService = (service: Readonly<Record<string, unknown>>): Named[] => {
    const mounts = textsOf(service['volumes'], 'source').map(
      (mount) => local(mount).split(':')[0]!,
    );
    return [
      ...named('env', textsOf(service['env_file'], 'path')),
      // A source without a dot or a slash is a volume's name.
      ...named(
        'other',
        mounts.filter((source) => /^\.|\//.test(source)),
      ),
      ...named('other', [
        ...textsOf(service['label_file']),
        ...textsOf(recordOf(service['extends']), 'file'),
      ]),
      ...(service['build'] ? ofBuild(service['build']) : []),
    ];
  };
  const all = Array.isArray(services) ? [] : valuesOf(services).map(recordOf);
  const included = [include ?? []].flat();
  return {
    files: [
      ...(all.length > 0 || /compose/i.test(baseOf(file)) ? named('env', ['.env']) : []),
      ...all.flatMap(ofService),
      ...named('secret', textsOf(valuesOf(secrets).map(recordOf), 'file')),
      ...named('other', [
        ...textsOf(valuesOf(configs).map(recordOf), 'file'),
        ...textsOf(included, 'path'),
      ]),
      ...named('env', textsOf(included.map(recordOf), 'env_file')),
    ],
    secretVariables: textsOf(valuesOf(secrets).map(recordOf), 'environment'),
  };
}
