/** What names stand for. */
import { CLONE } from '../../lib/base/index.ts';
import type { Constant } from './constants.ts';
import type { Package } from './package.ts';
import type { Scope } from './scope.ts';
import type { ConstDecl, FuncDecl, TypeDecl, VarDecl } from './tree.ts';
import type { Type } from './type.ts';

export type EntityKind = 'var' | 'const' | 'type' | 'func' | 'package' | 'builtin' | 'nil';

export class Entity {
  readonly kind: EntityKind;
  readonly name: string;
  readonly at: number;
  readonly package_: Package | undefined;
  type: Type | undefined;
  value: Constant | undefined;
  decl: VarDecl | ConstDecl | TypeDecl | FuncDecl | undefined;
  /** Where its declaration finds names. */
  scope: Scope | undefined;
  state: 'new' | 'busy' | 'done' = 'new';
  used = false;
  /** Of an import: what it stands for. */
  imported: Package | undefined;
  /** Of a variable: the function that it belongs to; 0 is the package. */
  depth = 0;
  /** Functions within use it. */
  isCaptured = false;
  /** Somebody may hold its address. */
  isAddressed = false;
  /** Place of a package's variable. */
  slot = -1;
  /** Of a generic type or function: what it was made to, by its arguments. */
  readonly instances = new Map<string, unknown>();
  /** Names of the package that it needs, for the order in which variables begin. */
  readonly needs = new Set<Entity>();

  constructor(kind: EntityKind, name: string, at: number, package_: Package | undefined) {
    this.kind = kind;
    this.name = name;
    this.at = at;
    this.package_ = package_;
  }

  /** Part of a program's text, which all clones share. */
  [CLONE](): this {
    return this;
  }
}
