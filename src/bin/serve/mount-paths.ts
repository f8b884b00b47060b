/**
 * The paths of bind mounts, on this computer and on a node. They are the same, except on Windows: there,
 * `C:\Users\a` is `/c/Users/a` on a node, a spelling that Docker Desktop accepts too.
 */
import native, { posix, win32 } from 'node:path';
import type { ApiError } from '../../api/index.ts';

const OF_THE_MACHINE =
  /^\/(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|usr|var\/(lib|log|run))(\/|$)/;
const DRIVE = /^(?:\\\\\?\\)?([a-z]):(?=[\\/])/i;
const DRIVE_ON_NODE = /^\/([a-z])(\/|$)/i;
/** The source of `SOURCE:TARGET[:MODE]`. `c:/data` and `c:/data:ro` mount a volume that is named `c`. */
const WINDOWS_SOURCE = /^((\\\\\?\\)?[a-z]:(?=\\|\/[^:]*:\/))?[^:]*/i;

interface Bind {
  readonly Type?: string;
  Source?: string;
}
/** The fields used from the bodies of `/containers/create`, `/services/create` and `/volumes/create`. */
interface Creation {
  readonly HostConfig?: {
    Binds?: readonly string[] | null;
    readonly Mounts?: readonly Bind[] | null;
  };
  readonly TaskTemplate?: { readonly ContainerSpec?: { readonly Mounts?: readonly Bind[] | null } };
  /** Volume driver options. `o=bind,device=FOLDER` creates a volume that is backed by a local folder. */
  readonly DriverOpts?: { readonly o?: string; device?: string } | null;
}

export interface Mounts {
  /** The request's body for the engine, which knows only a node's paths. */
  readonly body: Uint8Array;
  /** The local path of each source that may be on this computer, by its path on a node. */
  readonly sources: ReadonlyMap<string, string>;
}

/** Finds the bind mounts in a request's body. A malformed body is left for the engine to reject. */
export function readMounts(body: Uint8Array, paths: typeof posix = native): Mounts | ApiError {
  const isWindows = paths === win32;
  const named: string[] = [];
  const sources = new Map<string, string>();
  try {
    const creation = JSON.parse(Buffer.from(body).toString('utf8')) as Creation;
    replaceSources(creation, isWindows ? WINDOWS_SOURCE : /^[^:]*/, (source) => {
      named.push(source);
      return isWindows ? onNode(source) : source;
    });
    if (isWindows && named.some((source) => DRIVE.test(source)))
      body = new TextEncoder().encode(JSON.stringify(creation));
    for (const given of named) {
      const mapped = isWindows ? onNode(given) : given;
      const source = normalized(mapped);
      // Windows users write `//var/run/docker.sock` and `//c/Users`, which aren't network paths.
      if (isOfTheMachine(source)) continue;
      if (isWindows && /\\|^\/\/(?![a-z](\/|$))/i.test(mapped)) return withoutDrive(given);
      const local = localPathOf(source, paths);
      if (local) sources.set(source, local);
    }
  } catch {
    sources.clear();
  }
  return { body, sources };
}

function replaceSources(
  { HostConfig, TaskTemplate, DriverOpts }: Creation,
  ofBind: RegExp,
  replace: (source: string) => string,
): void {
  if (HostConfig?.Binds) HostConfig.Binds = HostConfig.Binds.map((b) => b.replace(ofBind, replace));
  const mounts = [...(HostConfig?.Mounts ?? []), ...(TaskTemplate?.ContainerSpec?.Mounts ?? [])];
  for (const mount of mounts)
    if (mount.Type === 'bind' && mount.Source) mount.Source = replace(mount.Source);
  if (DriverOpts?.device && /(^|,)r?bind(,|$)/.test(DriverOpts.o ?? ''))
    DriverOpts.device = replace(DriverOpts.device);
}

/** The path on a node of a folder on this computer. */
export const nodePathOf = (local: string): string => (native === win32 ? onNode(local) : local);

/** The local path of a normalized path on a node. Undefined if it is relative, or belongs to the node. */
export function localPathOf(source: string, paths: typeof posix = native): string | undefined {
  if (!source.startsWith('/') || isOfTheMachine(source)) return undefined;
  return paths === win32 ? onWindows(source) : source;
}

const isOfTheMachine = (source: string) => source === '/' || OF_THE_MACHINE.test(source);

export const normalized = (path: string): string => posix.normalize(path).replace(/(?<=.)\/$/, '');

function onNode(source: string): string {
  const [prefix, drive] = DRIVE.exec(source) ?? [];
  if (!prefix) return source;
  const rest = posix.normalize(source.slice(prefix.length).replaceAll('\\', '/'));
  return `/${drive!.toLowerCase()}${rest}`;
}

/** Returns undefined for a path that is on no drive, and so belongs to the node. */
function onWindows(source: string): string | undefined {
  const [prefix, drive] = DRIVE_ON_NODE.exec(source) ?? [];
  return prefix && win32.join(`${drive!.toUpperCase()}:\\`, source.slice(prefix.length));
}

const withoutDrive = (source: string): ApiError => ({
  status: 501,
  message: `not simulated: ${source} as a bind mount: use a path that starts with a drive letter, such as C:\\`,
});
