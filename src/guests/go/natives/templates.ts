/**
 * `text/template`, built on Docker's template engine. It can't call the program's functions and methods, so the
 * library calls them and starts again with their results. Unlike in Go, `html/template` escapes every value as
 * HTML text, regardless of its context.
 */
import { NO_FIELD, Template, TemplateError, type GoObject } from '../../../lib/go-compat/index.ts';
import type { Native } from '../native.ts';
import { callerOf } from '../call-any.ts';
import { findMethod, methodOf } from '../dispatch.ts';
import { keyOrder } from './order.ts';
import { print, Printer } from './format.ts';
import { fromBytes, toBytes } from '../sources.ts';
import { typeText } from '../type-text.ts';
import { isExported } from '../type-table.ts';
import {
  Basic,
  Interface,
  isAggregate,
  MapType,
  Pointer,
  Signature,
  Slice,
  ArrayType,
  Struct,
  under,
  type Type,
} from '../type.ts';
import {
  Closure,
  GoMap,
  Iface,
  itemsOf,
  NIL_SLICE,
  sliceOf,
  type GoSlice,
  type Ref,
} from '../values.ts';
import type { Vm } from '../vm.ts';

/** What has to be called before the template can go on. */
class Ask extends Error {
  readonly fn: Iface;
  readonly args: readonly (Iface | null)[];

  constructor(fn: Iface, args: readonly (Iface | null)[]) {
    super('ask');
    this.fn = fn;
    this.args = args;
  }
}

/** A value of the program, as templates look at it; it remembers itself for functions that get it. */
class Shown implements GoObject {
  private readonly view: View;
  readonly face: Iface;
  private readonly fields: readonly unknown[];
  readonly isGoObject = true;
  constructor(view: View, face: Iface, fields: readonly unknown[]) {
    this.view = view;
    this.face = face;
    this.fields = fields;
  }
  get goType(): string {
    return typeText(this.face.type);
  }
  get text(): string | undefined {
    return this.view.textOf(this.face);
  }
  get(name: string): unknown {
    return this.view.member(this.face, this.fields, name);
  }
  toJson(): unknown {
    return null;
  }
  values(): readonly unknown[] {
    return this.fields;
  }
}

class View {
  private readonly vm: Vm;
  private readonly answers: readonly (Iface | null)[];
  private given = 0;
  constructor(vm: Vm, answers: readonly (Iface | null)[]) {
    this.vm = vm;
    this.answers = answers;
  }

  call(fn: Iface, args: readonly (Iface | null)[]): unknown {
    if (this.given >= this.answers.length) throw new Ask(fn, args);
    return this.value(this.answers[this.given++]!);
  }

  textOf(face: Iface): string | undefined {
    for (const name of ['Error', 'String'])
      if (findMethod(this.vm.program, face.type, name)) return String(this.method(face, name));
    return undefined;
  }

  private method(face: Iface, name: string): unknown {
    const { program } = this.vm;
    const [fn, receiver] = methodOf(program, face, name);
    const type = findMethod(program, face.type, name)!.type;
    return this.call(new Iface(type, new Closure(fn, [], [receiver])), []);
  }

  member(face: Iface, fields: readonly unknown[], name: string): unknown {
    const { program } = this.vm;
    const t = under(face.type);
    const owners = isAggregate(face.type)
      ? [face.type, program.table.pointer(face.type)]
      : [face.type];
    for (const type of owners)
      if (isExported(name) && findMethod(program, type, name))
        return this.method(new Iface(type, face.value), name);
    const struct = under(t instanceof Pointer ? t.of : t);
    const at =
      struct instanceof Struct ? struct.fields.findIndex((each) => each.name === name) : -1;
    if (at >= 0 && isExported(name)) return fields[at];
    // Of an embedded struct.
    if (struct instanceof Struct)
      for (const [i, field] of struct.fields.entries()) {
        const inner = fields[i];
        if (!field.isEmbedded || !(inner instanceof Shown)) continue;
        const found = inner.get(name);
        if (found !== NO_FIELD) return found;
      }
    return NO_FIELD;
  }

  value(face: Iface | null): unknown {
    return face === null ? null : this.typed(face.type, face.value);
  }

  private typed(type: Type, value: unknown): unknown {
    const t = under(type);
    if (t instanceof Interface) return this.value(value as Iface | null);
    if (t instanceof Basic) {
      const hasText = type !== t && this.textOf(new Iface(type, value));
      if (hasText !== false && hasText !== undefined) return hasText;
      return typeof value === 'string' ? fromBytes(value) : value;
    }
    if (t instanceof Slice) return itemsOf(value as GoSlice).map((each) => this.typed(t.of, each));
    if (t instanceof ArrayType) return (value as unknown[]).map((each) => this.typed(t.of, each));
    if (t instanceof MapType) {
      const entries = value ? keyOrder(t.key, [...(value as GoMap).entries.values()]) : [];
      return Object.fromEntries(
        entries.map(([k, v]) => [fromBytes(String(k)), this.typed(t.of, v)]),
      );
    }
    if (t instanceof Pointer && value !== null && !isAggregate(t.of))
      return this.typed(t.of, (value as Ref).list[(value as Ref).at]);
    const struct = t instanceof Pointer ? under(t.of) : t;
    if (value === null || !(struct instanceof Struct))
      return value === null ? null : typeText(type);
    const fields: unknown[] = [];
    for (const [i, field] of struct.fields.entries())
      Object.defineProperty(fields, i, {
        get: () => this.typed(field.type, (value as unknown[])[i]),
        enumerable: true,
      });
    return new Shown(this, new Iface(type, value), fields);
  }

  /** Back into a value of the program, for its functions. */
  back(value: unknown): Iface | null {
    if (value instanceof Shown) return value.face;
    const { table } = this.vm.program;
    const { names } = this.vm.program.universe.scope;
    const type = (name: string) => names.get(name)!.type!;
    if (value === null || value === undefined) return null;
    if (typeof value === 'string') return new Iface(type('string'), toBytes(value));
    if (typeof value === 'boolean') return new Iface(type('bool'), value);
    if (typeof value === 'number' || typeof value === 'bigint')
      return new Iface(type(Number.isInteger(Number(value)) ? 'int' : 'float64'), value);
    if (Array.isArray(value)) {
      const items = value.map((each) => this.back(each));
      const first = items[0]?.type;
      const isOne = first && items.every((each) => each?.type.id === first.id);
      return isOne
        ? new Iface(table.slice(first), sliceOf(items.map((each) => each!.value)))
        : new Iface(table.slice(type('any')), sliceOf(items));
    }
    return this.vm.unsimulated('a map that a template gives to a function');
  }
}

const KEYWORD =
  /^\s*(?:if|else|end|range|with|define|block|template|break|continue|\/\*|\$\w*\s*(?:,\s*\$\w+\s*)?:?=)/;
/** What `html/template` adds to each action that prints. */
const escaping = (text: string): string =>
  text.replace(
    /\{\{(-?)((?:"(?:[^"\\]|\\.)*"|`[^`]*`|[^}]|\}(?!\}))*?)(-?)\}\}/g,
    (all, left: string, inner: string, right: string) =>
      KEYWORD.test(inner) ? all : `{{${left}${inner.trimEnd()} | _escape ${right}}}`,
  );

const ESCAPES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  "'": '&#39;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&#34;',
  '+': '&#43;',
};

function run(
  vm: Vm,
  text: string,
  name: string,
  data: Iface | null,
  funcs: GoMap,
  answers: GoSlice,
  html: boolean,
): readonly unknown[] {
  const view = new View(vm, itemsOf(answers) as (Iface | null)[]);
  const own: Record<string, (...args: readonly unknown[]) => unknown> = {
    _escape: (value) => {
      if (value instanceof Shown && /^template\.(?:HTML|JS|CSS|URL)$/.test(value.goType))
        return value.text;
      const printer = new Printer(vm, undefined);
      const shown =
        typeof value === 'string' ? value : fromBytes(print(printer, [view.back(value)], false));
      return shown.replace(/[&'<>"+]/g, (each) => ESCAPES[each]!);
    },
  };
  for (const [key, fn] of funcs.entries.values())
    own[key as string] = (...args) =>
      view.call(
        fn as Iface,
        args.map((each) => view.back(each)),
      );
  try {
    const template = new Template(
      html ? escaping(fromBytes(text)) : fromBytes(text),
      fromBytes(name),
      own,
    );
    return [toBytes(template.run(view.value(data))), null, NIL_SLICE, ''];
  } catch (error) {
    if (error instanceof Ask) return ['', error.fn, sliceOf([...error.args]), ''];
    if (!(error instanceof TemplateError)) throw error;
    return ['', null, NIL_SLICE, toBytes(error.message)];
  }
}

export const TEMPLATES: Readonly<Record<string, Native>> = {
  'text/template.run': { plain: run },
  'text/template.check': {
    plain: (_vm: Vm, text: string, name: string, funcs: GoMap) => {
      const own = Object.fromEntries(
        [...funcs.entries.keys()].map((key) => [key as string, () => '']),
      );
      try {
        void new Template(fromBytes(text), fromBytes(name), own);
        return '';
      } catch (error) {
        if (!(error instanceof TemplateError)) throw error;
        return toBytes(error.message);
      }
    },
  },
  'text/template.call': {
    enters: (vm: Vm, fn: Iface, args: GoSlice) =>
      callerOf(
        vm.program,
        under(fn.type) as Signature,
        fn.value as Closure,
        itemsOf(args) as (Iface | null)[],
      ),
  },
  'text/template.definitions': {
    plain: (_vm: Vm, text: string) => parts(text).defined,
  },
  'text/template.without': { plain: (_vm: Vm, text: string) => parts(text).rest },
};

/** Splits a text into its definitions and what is left. */
function parts(text: string): { readonly defined: string; readonly rest: string } {
  let defined = '';
  let rest = '';
  let depth = 0;
  let inside = false;
  for (const [piece] of text.matchAll(/\{\{-?\s*(\w*)[^]*?\}\}|(?:(?!\{\{)[^])+/g)) {
    const word = /^\{\{-?\s*(\w*)/.exec(piece)?.[1];
    if (word === 'define' && depth === 0) inside = true;
    if (inside) defined += piece;
    else rest += piece;
    if (word && /^(?:define|if|range|with|block)$/.test(word)) depth++;
    if (word === 'end' && --depth === 0) inside = false;
  }
  return { defined, rest };
}
