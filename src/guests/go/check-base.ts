/** What the checker knows at a place, and how it complains (`cmd/compile/internal/types2`). */
import { constantText } from './constants.ts';
import type { Entity } from './entities.ts';
import { exprText } from './expr-text.ts';
import type { Package } from './package.ts';
import { Scope } from './scope.ts';
import type { Complaint } from './sources.ts';
import type { Block, Expr } from './tree.ts';
import { typeText } from './type-text.ts';
import type { TypeTable } from './type-table.ts';
import {
  ANY,
  ArrayType,
  Basic,
  Chan,
  Interface,
  INVALID,
  isUntyped,
  MapType,
  Named,
  Parameter,
  Pointer,
  Signature,
  Slice,
  Struct,
  under,
  type Type,
} from './type.ts';
import type { Universe } from './universe.ts';

/** The function that is looked at. */
export interface Around {
  /** How many functions are around this place. */
  readonly depth: number;
  readonly results: readonly Type[];
  readonly named: readonly Entity[] | undefined;
  readonly free: Set<Entity>;
  readonly outer: Around | undefined;
  readonly block: Block;
}

export interface Compilation {
  readonly table: TypeTable;
  readonly universe: Universe;
  /** Of the place in a trace. */
  readonly complaints: Complaint[];
}

export const kindOf = (type: Type): string => {
  const t = under(type);
  if (t instanceof Struct) return 'struct';
  if (t instanceof ArrayType) return 'array';
  if (t instanceof Slice) return 'slice';
  if (t instanceof Pointer) return 'pointer';
  if (t instanceof Signature) return 'func';
  if (t instanceof Interface) return 'interface';
  if (t instanceof MapType) return 'map';
  if (t instanceof Chan) return 'chan';
  return '';
};

const MODES: Readonly<Record<string, string>> = {
  novalue: 'no value',
  builtin: 'built-in',
  type: 'type',
  constant: 'constant',
  variable: 'variable',
  mapindex: 'map index expression',
  value: 'value',
  nil: 'nil',
  commaok: 'comma, ok expression',
};

export abstract class CheckBase {
  readonly all: Compilation;
  public package_: Package;
  scope: Scope;
  around: Around | undefined;
  /** The name of the package whose declaration is looked at. */
  user: Entity | undefined;
  iota: bigint | undefined;
  /** It is made anew for other types, after all was found to be right. */
  isQuiet = false;

  constructor(all: Compilation, package_: Package) {
    this.all = all;
    this.package_ = package_;
    this.scope = package_.scope;
  }

  get table(): TypeTable {
    return this.all.table;
  }

  wrong(at: number | Expr, text: string): void {
    if (this.isQuiet) return;
    this.all.complaints.push({ at: typeof at === 'number' ? at : at.at, text });
  }

  /** Complains about an expression, which has no type then. */
  fail(x: Expr, at: number | Expr, text: string): void {
    this.wrong(at, text);
    x.type = INVALID;
    x.mode = 'value';
  }

  text(type: Type): string {
    return typeText(type, this.package_);
  }

  /** `x (variable of type int)` */
  describe(x: Expr): string {
    const shown = exprText(x);
    const { mode = 'value', type = INVALID, value } = x;
    if (mode === 'nil') return 'untyped nil';
    const untyped = isUntyped(type) ? `${(type as Basic).name} ` : '';
    let text = untyped + MODES[mode]!;
    if (mode === 'constant' && value !== undefined) {
      const written = constantText(value);
      if (written !== shown && !(x.k === 'literal' && x.kind !== 'int' && x.kind !== 'float'))
        text += ` ${written}`;
    }
    if (untyped === '' && !/^(?:type|novalue|builtin)$/.test(mode) && type !== INVALID)
      text += ` of ${this.withKind(type)}`;
    return `${shown} (${text})`;
  }

  /** `type int`, `struct type T` */
  private withKind(type: Type): string {
    const name = `type ${this.text(type)}`;
    if (type instanceof Parameter) return `${name} constrained by ${this.text(type.constraint)}`;
    if (type === ANY) return `interface ${name}`;
    if (!(type instanceof Named)) return name;
    const inner = type.underlying;
    return `${inner instanceof Basic ? inner.name : kindOf(type)} ${name}`;
  }

  /** Does `work` with another scope, within this one. */
  inScope<T>(work: () => T, scope = new Scope(this.scope)): T {
    const before = this.scope;
    this.scope = scope;
    try {
      return work();
    } finally {
      this.scope = before;
    }
  }
}
