/**
 * Options shared by the steps that load Compose files, and the functions that those steps use to read other
 * files.
 */
import { joinPath } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { isFolder, relativePath } from './files.ts';
import type { Resets } from './reset.ts';
import type { SourceText } from './source.ts';
import type { Variables } from './template.ts';
import type { TreeDict } from './tree.ts';

export type Environment = Readonly<Record<string, string>>;

/**
 * Options for loading Compose files: which steps to run, and the values that those steps need, such as the
 * environment.
 */
export interface LoadOptions {
  readonly environment: Environment;
  readonly home: string;
  warn(this: void, text: string): void;
  readonly interpolates: boolean;
  readonly resolvesPaths: boolean;
  readonly validates: boolean;
  /** True for a file loaded through `extends`, which is only parsed and converted to the long syntax. */
  readonly isExtended: boolean;
  /** Base directory for relative paths to other files. */
  readonly folder: string;
}

export interface FilesToLoad {
  readonly paths: readonly string[];
  /** Files already read, by path. */
  readonly sources: ReadonlyMap<string, SourceText>;
  /** Base directory for relative paths in the files. */
  readonly folder: string;
}

export interface LoadedFile {
  readonly dict: TreeDict;
  readonly resets: Resets;
}

/** Loads the file that another file extends. */
export type LoadExtended = (path: string, folder: string, options: LoadOptions) => Sys<LoadedFile>;
/** Loads the files that another file includes. */
export type LoadIncluded = (
  files: FilesToLoad,
  options: LoadOptions,
  included: readonly string[],
) => Sys<TreeDict>;

/** Resolves another file's path and the base directory for its relative paths. */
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
