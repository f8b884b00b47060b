/** One package while it is compiled. */
import type { Entity } from './entities.ts';
import type { Scope } from './scope.ts';
import type { File, FuncDecl } from './tree.ts';

export interface Package {
  readonly path: string;
  readonly name: string;
  readonly isLibrary: boolean;
  readonly scope: Scope;
  readonly files: readonly { readonly file: File; readonly scope: Scope }[];
  readonly imports: readonly Package[];
  /** Its variables in the order of their texts. */
  readonly variables: Entity[];
  readonly inits: { readonly decl: FuncDecl; readonly scope: Scope }[];
  /** Of the language, as its module asks for it: 22 of 1.22. */
  readonly version: number;
}
