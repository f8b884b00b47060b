/** Docker's verdict on a set of files. It comes from the commands' loaders and the daemon's validation. */
import type { ComposeInput } from '../../../api/index.ts';
import { SERVICE_NEEDS_IMAGE, valueIn } from '../../../api/versions/index.ts';
import { projectFrom, requestFor, type Outside } from '../../../docker/cli/compose/loader.ts';
import {
  absolute,
  CliError,
  loadCompose,
  Namespace,
  parseCompose,
  serviceSpec,
  ValueError,
  withRelease,
  yamlText,
} from '../../../docker/cli/stack/loader.ts';
import {
  containerObjection,
  serviceObjection,
  type KnownDaemon,
} from '../../../host/objections.ts';
import { dirOf } from '../../../lib/go-compat/index.ts';

export interface Project extends ComposeInput, KnownDaemon {
  readonly cwd: string;
  /** The errors that the files have met. Of several services' objections, one that is in here comes first. */
  readonly reported?: string;
}

/** Returns a file's contents, by its absolute path. */
export type Read = (path: string) => Uint8Array | undefined;

export interface Objection {
  readonly service: string;
  readonly message: string;
}

export interface Verdict {
  /** Undefined if Docker accepts the files, or if Drydock doesn't simulate what they ask for. */
  readonly error: string | undefined;
  /** The daemon's objection to files that load. */
  readonly objection: Objection | undefined;
  /** The YAML files that were read, in order. */
  readonly paths: readonly string[];
  /** The variables that the files use, and that aren't set. */
  readonly unset: ReadonlySet<string>;
}

export type RefusedVerdict = Verdict & { readonly error: string };

/** The loaders accept typographic quotes around a name, and leave their refusal to the daemon. */
export const TYPOGRAPHIC_QUOTE = /[“”„‘’]/;

interface LoadedService {
  readonly service: string;
  /** Names that the loader doesn't check. */
  readonly names: readonly unknown[];
  /** The daemon's objection. */
  readonly message: string | undefined;
}

/** The client's message, unless it is about something that Drydock doesn't simulate. */
function refusalIn(thrown: unknown): string | undefined {
  if (!(thrown instanceof CliError || thrown instanceof ValueError)) throw thrown;
  return thrown.message.startsWith('not simulated') ? undefined : thrown.message;
}

function loadProject(project: Project, read: Read, unset: Set<string>): LoadedService[] {
  const { cwd, envFiles = [], profiles = [] } = project;
  const outside: Outside = {
    cwd,
    read,
    warn: (_, fact) => fact?.kind === 'variable-unset' && unset.add(fact.name),
  };
  const loaded = projectFrom({ ...project, envFiles, profiles, services: [] }, outside);
  return Object.values(loaded.services).map((config) => {
    const { name: service, image, container_name: name, restart } = config;
    const own = { service, names: [image, name, restart] };
    try {
      const request = requestFor(loaded, config, outside);
      return { ...own, message: containerObjection(project, request, name)?.message };
    } catch (thrown) {
      // Compose itself refuses a few values only when it makes the request.
      return { ...own, message: refusalIn(thrown) };
    }
  });
}

function loadStack(project: Project, read: Read, unset: Set<string>): LoadedService[] {
  const { files, cwd, env } = project;
  const parsed = files
    .map((file) => ({ file, path: absolute(cwd, file, '') }))
    // Every file is asked for before one of them can fail.
    .map((each) => ({ ...each, bytes: read(each.path) }))
    .map(({ file, path, bytes }) => {
      // untranslated: Docker's error
      if (!bytes) throw new CliError(`open ${file}: no such file or directory`);
      return { folder: dirOf(path), config: parseCompose(yamlText(bytes)) };
    });
  if (parsed.length === 0) return [];
  const compose = loadCompose(parsed, env, true, unset);
  const namespace = new Namespace('stack');
  const ids = (section: typeof compose.secrets) =>
    new Map(Object.entries(section).map(([key, entry]) => [namespace.nameOf(key, entry), key]));
  const secretIds = ids(compose.secrets);
  const configIds = ids(compose.configs);
  const context = { compose, namespace, env, envFiles: new Map(), secretIds, configIds };
  const services = Object.entries(compose.services).sort(([a], [b]) => (a < b ? -1 : 1));
  // Docker 20.10 leaves this refusal to the daemon.
  const needsImage = valueIn('28', SERVICE_NEEDS_IMAGE);
  for (const [name, { image }] of services)
    if (!image && needsImage) throw new CliError(needsImage(name));
  return services.map(([name, { env_file: _, ...service }]) => {
    try {
      const spec = serviceSpec(name, service, context);
      return {
        service: name,
        names: [service['image'], ...(spec.TaskTemplate.Placement?.Constraints ?? [])],
        message: serviceObjection(project, spec),
      };
    } catch (error) {
      if (!(error instanceof CliError || error instanceof ValueError)) throw error;
      // untranslated: Docker's error
      throw new CliError(`service ${name}: ${error.message}`);
    }
  });
}

export function verdictOn(project: Project, readFile: Read): Verdict {
  const { loader, release, cwd, files, reported = '' } = project;
  const paths = new Set<string>();
  const unset = new Set<string>();
  const named = files.map((file) => absolute(cwd, file, ''));
  const read = (path: string, isOpened = true) => {
    const bytes = readFile(path);
    if (bytes && isOpened && (/\.ya?ml$/.test(path) || named.includes(path))) paths.add(path);
    return bytes;
  };
  let error: string | undefined;
  let objection: Objection | undefined;
  try {
    const load = loader === 'stack' ? loadStack : loadProject;
    const services = withRelease(release, () => load(project, read, unset));
    error = services
      .flatMap(({ names }) => names.map(String))
      .find((name) => TYPOGRAPHIC_QUOTE.test(name));
    const all = services.flatMap(({ service, message }) => (message ? { service, message } : []));
    objection = all.find(({ message }) => reported.includes(message)) ?? all[0];
  } catch (thrown) {
    error = refusalIn(thrown);
  }
  return { error, objection, paths: [...paths], unset };
}
