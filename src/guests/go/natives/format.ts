/**
 * `fmt`: verbs and values. Methods of the program's own (`Error`, `String`) cannot be called from here: a first
 * pass answers which values have one, the library calls them, and a second pass puts their answers in.
 */
import { checkText, toRadix } from '../../../lib/base/index.ts';
import { goQuote, goQuoteRune } from '../../../lib/go-compat/index.ts';
import { keyOrder } from './order.ts';
import { formatFloat } from './floats.ts';
import { isExported } from '../type-table.ts';
import { hasMethod } from './values.ts';
import { encodeRune, runesOf } from '../runes.ts';
import { fromBytes, toBytes } from '../sources.ts';
import { typeText } from '../type-text.ts';
import {
  ArrayType,
  Basic,
  Chan,
  Interface,
  isAggregate,
  MapType,
  Named,
  Pointer,
  Signature,
  Slice,
  STRING,
  Struct,
  under,
  type Type,
} from '../type.ts';
import { bytesOf, Iface, itemsOf, Ref, type GoMap, type GoSlice } from '../values.ts';
import type { Vm } from '../vm.ts';

interface Flags {
  readonly verb: string;
  readonly minus: boolean;
  readonly plus: boolean;
  readonly sharp: boolean;
  readonly space: boolean;
  readonly zero: boolean;
  readonly width: number | undefined;
  readonly precision: number | undefined;
}
const PLAIN: Flags = {
  verb: 'v',
  minus: false,
  plus: false,
  sharp: false,
  space: false,
  zero: false,
  width: undefined,
  precision: undefined,
};

const quoted = (text: string) => toBytes(goQuote(fromBytes(text)));
const lengthOf = (text: string) => (/[\x80-\xff]/.test(text) ? runesOf(text).length : text.length);

/** Addresses are made up: each object has one as long as the program runs. */
function addressOf(vm: Vm, value: unknown): number {
  const key = value instanceof Ref ? value.list : value;
  let known = vm.held.get('addresses') as Map<unknown, number> | undefined;
  if (!known) vm.held.set('addresses', (known = new Map()));
  let address = known.get(key);
  if (address === undefined) known.set(key, (address = 0xc000012000 + known.size * 24));
  return address + (value instanceof Ref ? value.at * 8 : 0);
}

export class Printer {
  private readonly vm: Vm;
  private readonly answers: readonly string[] | undefined;
  readonly asks: Iface[] = [];
  private given = 0;
  private hiding = 0;

  constructor(vm: Vm, answers: readonly string[] | undefined) {
    this.vm = vm;
    this.answers = answers;
  }

  private pad(text: string, flags: Flags): string {
    const missing = (flags.width ?? 0) - lengthOf(text);
    if (missing <= 0) return text;
    return flags.minus ? text + ' '.repeat(missing) : ' '.repeat(missing) + text;
  }

  private number(sign: string, digits: string, flags: Flags): string {
    const missing = (flags.width ?? 0) - sign.length - digits.length;
    if (missing > 0 && flags.zero && !flags.minus) return sign + '0'.repeat(missing) + digits;
    return this.pad(sign + digits, flags);
  }

  private bad(face: Iface | null, flags: Flags): string {
    if (face === null) return `%!${flags.verb}(<nil>)`;
    return `%!${flags.verb}(${typeText(face.type)}=${this.value(face.type, face.value, PLAIN, 0)})`;
  }

  /** One operand. */
  operand(face: Iface | null, flags: Flags): string {
    const { verb } = flags;
    if (face === null)
      return verb === 'T' || verb === 'v' ? this.pad('<nil>', flags) : this.bad(face, flags);
    if (verb === 'T') return this.pad(typeText(face.type), flags);
    if (verb === 'p') return this.pointer(face, flags);
    return this.value(face.type, face.value, flags, 0);
  }

  private pointer(face: Iface, flags: Flags): string {
    const t = under(face.type);
    if (t instanceof Basic || t instanceof Struct || t instanceof ArrayType)
      return this.bad(face, flags);
    const value = t instanceof Slice ? (face.value as GoSlice).list : face.value;
    const address = value === null ? 0 : addressOf(this.vm, value);
    return this.pad(`${flags.sharp ? '' : '0x'}${address.toString(16)}`, flags);
  }

  /** The answer of a method that makes a text of a value. */
  private method(type: Type, value: unknown, flags: Flags): string | undefined {
    if (this.hiding > 0) return undefined;
    if (flags.sharp && flags.verb === 'v') {
      if (!hasMethod(this.vm.program, type, 'GoString', [STRING])) return undefined;
    } else if (
      !/^[vsxXq]$/.test(flags.verb) ||
      !(
        hasMethod(this.vm.program, type, 'Error', [STRING]) ||
        hasMethod(this.vm.program, type, 'String', [STRING])
      )
    )
      return undefined;
    if (!this.answers) {
      this.asks.push(new Iface(type, value));
      return '';
    }
    return this.answers[this.given++] ?? '';
  }

  value(type: Type, value: unknown, flags: Flags, depth: number): string {
    const t = under(type);
    // What reflection holds is shown, not how.
    if (type instanceof Named && type.name === 'Value' && type.package_?.path === 'reflect') {
      const [inner, place] = value as [Iface | null, Ref];
      if (inner === null) return '<invalid reflect.Value>';
      return this.value(inner.type, place.list[place.at], flags, depth);
    }
    if (!(t instanceof Basic && t === type) && !(t instanceof Interface)) {
      const text = this.method(type, value, flags);
      if (text !== undefined) return flags.sharp ? text : this.text(text, flags, type, value);
    }
    if (t instanceof Basic) return this.basic(t, type, value, flags, depth);
    if (t instanceof Interface) {
      const face = value as Iface | null;
      if (face !== null) return this.value(face.type, face.value, flags, depth + 1);
      return flags.sharp ? `${typeText(type)}(nil)` : this.pad('<nil>', flags);
    }
    if (t instanceof Slice || t instanceof ArrayType)
      return this.list(t, type, value, flags, depth);
    if (t instanceof MapType) return this.map(t, type, value as GoMap | null, flags, depth);
    if (t instanceof Struct) return this.struct(t, type, value as unknown[], flags, depth);
    return this.reference(t, type, value, flags, depth);
  }

  private reference(t: Type, type: Type, value: unknown, flags: Flags, depth: number): string {
    if (
      !/^[vdxXobp]$/.test(flags.verb) &&
      !(t instanceof Pointer && depth === 0 && value !== null && isAggregate(t.of))
    )
      return this.bad(new Iface(type, value), flags);
    if (value === null) {
      if (flags.sharp) return `(${typeText(type)})(nil)`;
      return flags.verb === 'v' ? this.pad('<nil>', flags) : '0';
    }
    if (t instanceof Pointer && depth === 0 && isAggregate(t.of))
      return `&${this.value(t.of, value, flags, depth + 1)}`;
    if (
      t instanceof Pointer &&
      depth === 0 &&
      (under(t.of) instanceof Slice || under(t.of) instanceof MapType)
    ) {
      const { list, at } = value as Ref;
      return `&${this.value(t.of, list[at], flags, depth + 1)}`;
    }
    const address = `0x${addressOf(this.vm, t instanceof Signature ? (value as { fn: unknown }).fn : value).toString(16)}`;
    if (flags.sharp && (t instanceof Pointer || t instanceof Chan || t instanceof Signature))
      return `(${typeText(type)})(${address})`;
    return this.pad(address, flags);
  }

  // --- basic values

  private basic(t: Basic, type: Type, value: unknown, flags: Flags, depth: number): string {
    if (t.kind === 'bool')
      return /^[vt]$/.test(flags.verb)
        ? this.pad(String(value), flags)
        : this.bad(new Iface(type, value), flags);
    if (t.kind === 'string') return this.text(value as string, flags, type, value);
    if (t.kind.startsWith('float')) return this.float(t, type, value as number, flags);
    return this.integer(t, type, value as number | bigint, flags, depth);
  }

  private text(text: string, flags: Flags, type: Type, value: unknown): string {
    const { verb, precision, sharp } = flags;
    const cut =
      precision === undefined || precision >= lengthOf(text)
        ? text
        : runesOf(text).slice(0, precision).map(encodeRune).join('');
    switch (verb) {
      case 'v':
      case 's':
        return this.pad(verb === 'v' && sharp ? quoted(text) : cut, flags);
      case 'q':
        return this.pad(
          sharp && !cut.includes('`') && !/[\n\r]/.test(cut) ? `\`${cut}\`` : quoted(cut),
          flags,
        );
      case 'x':
      case 'X': {
        const bytes = [...text].map((each) => each.charCodeAt(0).toString(16).padStart(2, '0'));
        const joined = bytes.join(flags.space ? ' ' : '');
        return this.pad(verb === 'X' ? joined.toUpperCase() : joined, flags);
      }
      default:
        return typeof value === 'string'
          ? `%!${verb}(${typeText(type)}=${text})`
          : this.bad(new Iface(type, value), flags);
    }
  }

  private integer(
    t: Basic,
    type: Type,
    value: number | bigint,
    flags: Flags,
    depth: number,
  ): string {
    const { verb, sharp, plus, space, precision } = flags;
    const isNegative = value < 0;
    const size = isNegative ? -value : value;
    const sign = isNegative ? '-' : plus && verb !== 'v' ? '+' : space ? ' ' : '';
    const digits = (base: number, prefix = '') => {
      const text = toRadix(size, base).padStart(precision ?? 0, '0');
      return this.number(
        sign,
        prefix + text,
        precision === undefined ? flags : { ...flags, zero: false },
      );
    };
    switch (verb) {
      case 'v':
        if (sharp && t.kind.startsWith('u')) return `0x${size.toString(16)}`;
        return depth >= 0 ? this.number(isNegative ? '-' : '', size.toString(), flags) : '';
      case 'd':
        return digits(10);
      case 'b':
        return digits(2, sharp ? '0b' : '');
      case 'o':
        return digits(8, sharp ? '0' : '');
      case 'O':
        return digits(8, '0o');
      case 'x':
        return digits(16, sharp ? '0x' : '');
      case 'X':
        return this.number(
          sign,
          `${sharp ? '0X' : ''}${size
            .toString(16)
            .toUpperCase()
            .padStart(precision ?? 0, '0')}`,
          flags,
        );
      case 'c':
        return this.pad(encodeRune(Number(value)), flags);
      case 'q':
        return this.pad(toBytes(goQuoteRune(Number(value))), flags);
      case 'U': {
        const hex = size.toString(16).toUpperCase().padStart(4, '0');
        return this.pad(`U+${hex}${sharp ? ` '${encodeRune(Number(value))}'` : ''}`, flags);
      }
      default:
        return this.bad(new Iface(type, value), flags);
    }
  }

  private float(t: Basic, type: Type, value: number, flags: Flags): string {
    const { verb, precision, plus, space } = flags;
    if (!/^[vgGeEfF]$/.test(verb)) return this.bad(new Iface(type, value), flags);
    const kind = verb === 'v' ? 'g' : verb;
    const fallback = /^[eEfF]$/.test(verb) ? 6 : -1;
    const bits = t.kind === 'float32' ? 32 : 64;
    const text = formatFloat(value, kind, precision ?? fallback, bits);
    const isNegative = text.startsWith('-');
    const digits = text.replace(/^[+-]/, '');
    const isOdd = !Number.isFinite(value);
    const sign = isNegative ? '-' : plus && verb !== 'v' ? '+' : space ? ' ' : '';
    const shown = isOdd && !isNegative && value > 0 && sign === '' ? '+Inf' : digits;
    return this.number(sign, shown, isOdd ? { ...flags, zero: false } : flags);
  }

  // --- what holds others

  private list(
    t: Slice | ArrayType,
    type: Type,
    value: unknown,
    flags: Flags,
    depth: number,
  ): string {
    const inner = under(t.of);
    const items = t instanceof Slice ? itemsOf(value as GoSlice) : (value as unknown[]);
    if (inner instanceof Basic && inner.kind === 'uint8' && /^[sqxX]$/.test(flags.verb)) {
      const text =
        t instanceof Slice
          ? bytesOf(value as GoSlice)
          : String.fromCharCode(...(items as number[]));
      return this.text(text, flags, type, text);
    }
    const parts = items.map((each) => this.value(t.of, each, flags, depth + 1));
    if (!flags.sharp) return `[${parts.join(' ')}]`;
    if (t instanceof Slice && (value as GoSlice).room === 0 && items.length === 0)
      return `${typeText(type)}(nil)`;
    return `${typeText(type)}{${parts.join(', ')}}`;
  }

  private map(t: MapType, type: Type, value: GoMap | null, flags: Flags, depth: number): string {
    const entries = value ? keyOrder(t.key, [...value.entries.values()]) : [];
    const parts = entries.map(
      ([key, item]) =>
        `${this.value(t.key, key, flags, depth + 1)}:${this.value(t.of, item, flags, depth + 1)}`,
    );
    if (!flags.sharp) return `map[${parts.join(' ')}]`;
    return value ? `${typeText(type)}{${parts.join(', ')}}` : `${typeText(type)}(nil)`;
  }

  private struct(t: Struct, type: Type, value: unknown[], flags: Flags, depth: number): string {
    const parts = t.fields.map((field, i) => {
      const text = isExported(field.name)
        ? this.value(field.type, value[i], flags, depth + 1)
        : this.hidden(field.type, value[i], flags, depth + 1);
      if (flags.sharp) return `${field.name}:${text}`;
      return flags.plus ? `${field.name}:${text}` : text;
    });
    return flags.sharp ? `${typeText(type)}{${parts.join(', ')}}` : `{${parts.join(' ')}}`;
  }

  /** Methods of what lies in a field that others do not see are not called. */
  private hidden(type: Type, value: unknown, flags: Flags, depth: number): string {
    this.hiding++;
    const text = this.value(type, value, flags, depth);
    this.hiding--;
    return text;
  }
}

const DIRECTIVE = /%([-+# 0]*)(\*|\d+)?(?:\.(\*|\d*))?(?:\[(\d+)\])?([\x80-\xff]+|[^])?/g;

/** `fmt.Sprintf` */
export function printf(printer: Printer, format: string, args: readonly (Iface | null)[]): string {
  let next = 0;
  let reordered = false;
  const text = format.replace(
    DIRECTIVE,
    (_all, marks: string, width?: string, precision?: string, index?: string, verb?: string) => {
      const star = (part: string | undefined) => {
        if (part !== '*') return part === undefined ? undefined : Number(part);
        const face = args[next++];
        return typeof face?.value === 'number' ? face.value : undefined;
      };
      const wide = star(width);
      const exact = star(precision);
      if (verb === undefined) return '%!(NOVERB)';
      if (verb === '%') return '%';
      if (index !== undefined) {
        next = Number(index) - 1;
        reordered = true;
      }
      if (next >= args.length)
        return `%!${verb}(BADINDEX)`.replace('BADINDEX', index ? 'BADINDEX' : 'MISSING');
      const minus = marks.includes('-') || (wide ?? 0) < 0;
      return printer.operand(args[next++]!, {
        verb,
        minus,
        plus: marks.includes('+'),
        sharp: marks.includes('#'),
        space: marks.includes(' '),
        zero: marks.includes('0') && !minus,
        width: wide === undefined ? undefined : checkText(Math.abs(wide)),
        precision: exact === undefined ? undefined : checkText(exact),
      });
    },
  );
  if (reordered || next >= args.length) return text;
  const extra = args
    .slice(next)
    .map((face) =>
      face === null ? '<nil>' : `${typeText(face.type)}=${printer.operand(face, PLAIN)}`,
    );
  return `${text}%!(EXTRA ${extra.join(', ')})`;
}

/** `fmt.Sprint`, which puts blanks between two that are no strings, and `fmt.Sprintln`. */
export function print(printer: Printer, args: readonly (Iface | null)[], isLine: boolean): string {
  let text = '';
  let wasText = true;
  for (const [i, face] of args.entries()) {
    const t = face && under(face.type);
    const isText = t instanceof Basic && t.kind === 'string';
    if (i > 0 && (isLine || (!isText && !wasText))) text += ' ';
    text += printer.operand(face, PLAIN);
    wasText = isText;
  }
  return isLine ? `${text}\n` : text;
}
