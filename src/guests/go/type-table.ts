/** Makes the types that have no name, each once. */
import {
  ArrayType,
  Chan,
  EMPTY,
  Interface,
  MapType,
  Pointer,
  Signature,
  Slice,
  Struct,
  type Method,
  type StructField,
  type Term,
  type Type,
} from './type.ts';
import { CLONE } from '../../lib/base/index.ts';

/** Whether a name can be seen outside of its package. */
export const isExported = (name: string): boolean => /^[A-Z]|^[\xc3][\x80-\x9e]/.test(name);

const ids = (types: readonly Type[], of: 'id' | 'serial') => types.map((t) => t[of]).join(',');

export class TypeTable {
  private readonly made = new Map<string, Type>();
  private readonly numbers = new Map<string, number>();

  [CLONE](): this {
    return this;
  }

  /** `key` is asked for by names as written, and by what they stand for. */
  private once<T extends Type>(key: (of: 'id' | 'serial') => string, make: (id?: number) => T): T {
    const written = key('serial');
    const known = this.made.get(written);
    if (known) return known as T;
    const meaning = key('id');
    const type = make(this.numbers.get(meaning));
    this.numbers.set(meaning, type.id);
    this.made.set(written, type);
    return type;
  }

  pointer(of: Type): Pointer {
    return this.once(
      (by) => `*${of[by]}`,
      (id) => new Pointer(of, id),
    );
  }
  slice(of: Type): Slice {
    return this.once(
      (by) => `[]${of[by]}`,
      (id) => new Slice(of, id),
    );
  }
  array(length: number, of: Type): ArrayType {
    return this.once(
      (by) => `[${length}]${of[by]}`,
      (id) => new ArrayType(length, of, id),
    );
  }
  map(key: Type, of: Type): MapType {
    return this.once(
      (by) => `map[${key[by]}]${of[by]}`,
      (id) => new MapType(key, of, id),
    );
  }
  chan(way: Chan['way'], of: Type): Chan {
    return this.once(
      (by) => `chan ${way} ${of[by]}`,
      (id) => new Chan(way, of, id),
    );
  }
  struct(fields: readonly StructField[]): Struct {
    const key = (by: 'id' | 'serial') =>
      fields
        .map(
          ({ name, type, isEmbedded, tag, package_ }) =>
            `${isExported(name) ? '' : `${package_?.path}.`}${name}${isEmbedded ? '!' : ' '}${type[by]} ${JSON.stringify(tag)}`,
        )
        .join(';');
    return this.once(
      (by) => `struct{${key(by)}}`,
      (id) => new Struct(fields, id),
    );
  }
  signature(
    params: readonly Type[],
    results: readonly Type[],
    isVariadic: boolean,
    names: readonly string[] = [],
    resultNames: readonly string[] = [],
  ): Signature {
    const shown = JSON.stringify([names, resultNames]);
    return this.once(
      (by) =>
        `func(${ids(params, by)}${isVariadic ? '...' : ''})${ids(results, by)}${by === 'serial' ? shown : ''}`,
      (id) => new Signature(params, results, isVariadic, names, resultNames, id),
    );
  }
  interface(
    given: readonly Method[],
    terms: readonly (readonly Term[])[],
    isComparable: boolean,
  ): Interface {
    if (given.length + terms.length === 0 && !isComparable) return EMPTY;
    const methods = [...given].sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
    const key = (by: 'id' | 'serial') =>
      methods
        .map(
          ({ name, type, package_ }) =>
            `${isExported(name) ? '' : `${package_?.path}.`}${name}${type[by]}`,
        )
        .join(';') +
      terms
        .map((union) => `|${union.map(({ tilde, type }) => `${tilde ? '~' : ''}${type[by]}`)}`)
        .join(';');
    return this.once(
      (by) => `interface{${key(by)}${isComparable ? 'comparable' : ''}}`,
      (id) => new Interface(methods, terms, isComparable, id),
    );
  }
}
