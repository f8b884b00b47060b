/** An import: its specifier, the file it resolves to, and whether it remains at run time. */
export interface Import {
  readonly specifier: string;
  readonly runs: boolean;
  /** The names of a static import; `*` for a whole module. */
  readonly names: readonly string[];
  readonly to: string | undefined;
}

export function listModules(folders: readonly string[]): string[];
export function readModules(folders: readonly string[]): ReadonlyMap<string, readonly Import[]>;
