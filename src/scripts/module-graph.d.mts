/** An import of a module: what stands there, the file that it means, and whether it is left when the program runs. */
export interface Import {
  readonly specifier: string;
  readonly runs: boolean;
  readonly to: string | undefined;
}

export function readModules(folders: readonly string[]): ReadonlyMap<string, readonly Import[]>;
