/** Literals: numbers and texts, and those of structs, lists and maps. */
import { Operands } from './check-operands.ts';
import { isNumber, parseDecimal, parseInteger, wholeOf, type Constant } from './constants.ts';
import { exprText } from './expr-text.ts';
import { NotSimulated, refuseOfModule } from './not-simulated.ts';
import { encodeRune, runeAt } from './runes.ts';
import { unquote } from './scanner.ts';
import { coreType } from './type-sets.ts';
import { type Composite, type Expr } from './tree.ts';
import {
  ArrayType,
  INVALID,
  isInterface,
  MapType,
  Named,
  Pointer,
  Slice,
  Struct,
  UNTYPED_FLOAT,
  UNTYPED_INT,
  UNTYPED_RUNE,
  UNTYPED_STRING,
  type Type,
} from './type.ts';

export abstract class LiteralChecker extends Operands {
  protected abstract value(x: Expr, hint?: Type): Type;

  protected literal(x: Expr & { k: 'literal' }): void {
    x.mode = 'constant';
    switch (x.kind) {
      case 'int':
        x.type = UNTYPED_INT;
        x.value = /\d/.test(x.text) ? parseInteger(x.text) : 0n;
        return;
      case 'float': {
        x.type = UNTYPED_FLOAT;
        const value = parseDecimal(x.text);
        if (value) x.value = value;
        else this.fail(x, x, `excessively large constant: ${x.text}`);
        return;
      }
      case 'char':
        x.type = UNTYPED_RUNE;
        x.value = BigInt(
          /^'\\[x0-7]/.test(x.text)
            ? unquote(x.text, encodeRune).charCodeAt(0)
            : runeAt(unquote(x.text, encodeRune), 0) || 0,
        );
        return;
      case 'string':
        x.type = UNTYPED_STRING;
        x.value = unquote(x.text, encodeRune);
        return;
      default:
        throw new NotSimulated('complex numbers');
    }
  }

  protected composite(x: Composite, hint: Type | undefined): void {
    let type: Type;
    if (x.of?.k === 'array' && x.of.length === '...') {
      const of = this.typeOf(x.of.of);
      type = this.table.array(this.elements(x, of, undefined), of);
      x.of.type = type;
      x.type = type;
      return;
    }
    if (x.of) type = this.typeOf(x.of);
    else if (hint) type = hint;
    else return this.fail(x, x, 'invalid composite literal type: missing type');
    x.type = type;
    // `{1, 2}` within a list of pointers.
    const inner =
      !x.of && coreType(type) instanceof Pointer ? (coreType(type) as Pointer).of : type;
    const t = coreType(inner);
    if (t instanceof Struct) this.structLiteral(x, t, inner);
    else if (t instanceof ArrayType) this.elements(x, t.of, t.length);
    else if (t instanceof Slice) this.elements(x, t.of, undefined);
    else if (t instanceof MapType) this.mapLiteral(x, t);
    else if (type !== INVALID) this.fail(x, x, `invalid composite literal type ${this.text(type)}`);
  }

  protected structLiteral(x: Composite, t: Struct, type: Type): void {
    const { items } = x;
    if (items.length === 0) return;
    if (items[0]!.k === 'pair') {
      const seen = new Set<string>();
      for (const item of items) {
        if (item.k !== 'pair') {
          this.wrong(item, 'mixture of field:value and value elements in struct literal');
          continue;
        }
        const name = item.key.k === 'name' ? item.key.name : exprText(item.key);
        const field = t.fields.find((each) => each.name === name);
        if (!field) {
          if (type instanceof Named) refuseOfModule(type.package_, `${type.name}.${name}`);
          this.wrong(
            item.key,
            `unknown field ${name} in struct literal of type ${this.text(type)}`,
          );
          this.value(item.item);
          continue;
        }
        if (seen.has(name)) this.wrong(item.key, `duplicate field name ${name} in struct literal`);
        seen.add(name);
        this.value(item.item, field.type);
        this.assign(item.item, field.type, 'struct literal');
      }
      return;
    }
    for (const [i, item] of items.entries()) {
      if (item.k === 'pair') {
        this.wrong(item, 'mixture of field:value and value elements in struct literal');
        continue;
      }
      const field = t.fields[i];
      this.value(item, field?.type);
      if (!field) {
        this.wrong(item, `too many values in struct literal of type ${this.text(type)}`);
        return;
      }
      this.assign(item, field.type, 'struct literal');
    }
    if (items.length < t.fields.length)
      this.wrong(x.end, `too few values in struct literal of type ${this.text(type)}`);
  }

  /** Answers how long the list is. */
  protected elements(x: Composite, of: Type, length: number | undefined): number {
    let at = 0;
    let most = 0;
    const seen = new Set<number>();
    for (const item of x.items) {
      let inner = item;
      if (item.k === 'pair') {
        const index = this.constantOf(item.key);
        if (index === undefined || index < 0n)
          this.wrong(item.key, `index ${exprText(item.key)} must be integer constant`);
        else at = Number(index);
        inner = item.item;
      }
      if (length !== undefined && at >= length)
        this.wrong(inner, `index ${at} is out of bounds (>= ${length})`);
      if (seen.has(at)) this.wrong(item, `duplicate index ${at} in array or slice literal`);
      seen.add(at);
      this.value(inner, of);
      this.assign(inner, of, 'array or slice literal');
      at++;
      most = Math.max(most, at);
    }
    return most;
  }

  protected mapLiteral(x: Composite, t: MapType): void {
    const seen = new Set<Constant>();
    for (const item of x.items) {
      if (item.k !== 'pair') {
        this.wrong(item, 'missing key in map literal');
        continue;
      }
      this.value(item.key, t.key);
      if (!this.assign(item.key, t.key, 'map literal')) continue;
      const { value } = item.key;
      if (value !== undefined && !isInterface(t.key)) {
        const key = isNumber(value) ? (wholeOf(value) ?? value) : value;
        if (seen.has(key)) this.wrong(item, `duplicate key ${exprText(item.key)} in map literal`);
        seen.add(key);
      }
      this.value(item.item, t.of);
      this.assign(item.item, t.of, 'map literal');
    }
  }
}
