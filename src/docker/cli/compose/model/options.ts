/** What the steps of loading Compose files are told, and how they reach other files. */
import { joinPath } from '../../../../lib/go-compat';
import type { Sys } from '../../../../linux/kernel';
import { isFolder, relativePath } from './files';
import type { Resets } from './reset';
import type { SourceText } from './source';
import type { Variables } from './template';
import type { TreeDict } from './tree';

export type Environment = Readonly<Record<string, string>>;

/** Which steps are taken, and what they look up. */
export interface LoadOptions {
  readonly environment: Environment;
  readonly home: string;
  warn(this: void, text: string): void;
  readonly interpolates: boolean;
  readonly resolvesPaths: boolean;
  /** Files that are extended are only read and brought into the long form. */
  readonly isExtended: boolean;
  /** Relative names of other files begin here. */
  readonly folder: string;
}

export interface FilesToLoad {
  readonly paths: readonly string[];
  /** What was read before, by path. */
  readonly sources: ReadonlyMap<string, SourceText>;
  /** Relative paths within the files begin here. */
  readonly folder: string;
}

export interface LoadedFile {
  readonly dict: TreeDict;
  readonly resets: Resets;
}

/** Reads the one file that another one extends. */
export type LoadExtended = (path: string, folder: string, options: LoadOptions) => Sys<LoadedFile>;
/** Loads files that another one includes. */
export type LoadIncluded = (
  files: FilesToLoad,
  options: LoadOptions,
  included: readonly string[],
) => Sys<TreeDict>;

/** Where another file stands, and the folder from which its own paths count. */
export function* locate(
  path: string,
  folder: string,
): Sys<{ readonly path: string; readonly folder: string }> {
  const absolute = (name: string) => (name.startsWith('/') ? name : joinPath(folder, name));
  const own = absolute(path);
  const isAbove = yield* isFolder(own);
  return {
    path: own,
    folder: relativePath(folder, isAbove ? own : absolute(joinPath(path, '..'))),
  };
}

export function variablesOf({ environment, warn }: LoadOptions): Variables {
  return {
    get: (name) => (Object.hasOwn(environment, name) ? environment[name] : undefined),
    warn,
  };
}
