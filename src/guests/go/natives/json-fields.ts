/** What a struct's fields are called in JSON, those of embedded structs among them. */
import { isExported } from '../type-table.ts';
import { Pointer, Struct, under, type Type } from '../type.ts';

export interface JsonField {
  readonly name: string;
  readonly path: readonly number[];
  readonly type: Type;
  readonly omits: boolean;
  readonly omitsZero: boolean;
  readonly quotes: boolean;
  readonly isNamed: boolean;
}

/** The text behind a key in a tag: `json:"name,omitempty"`. */
export function tagOf(tag: string, key: string): string | undefined {
  for (const [, name, value] of tag.matchAll(/([^\s":]+):"((?:[^"\\]|\\.)*)"/g))
    if (name === key) return value!.replace(/\\(.)/g, '$1');
  return undefined;
}

export function jsonFields(type: Type): readonly JsonField[] {
  const found: JsonField[] = [];
  const walk = (from: Type, path: readonly number[], seen: readonly Type[]): void => {
    const t = under(from);
    if (!(t instanceof Struct) || seen.includes(from)) return;
    for (const [i, field] of t.fields.entries()) {
      const tag = tagOf(field.tag, 'json');
      if (tag === '-') continue;
      const [name = '', ...options] = (tag ?? '').split(',');
      const inner = field.type instanceof Pointer ? field.type.of : field.type;
      if (field.isEmbedded && name === '' && under(inner) instanceof Struct) {
        walk(inner, [...path, i], [...seen, from]);
        continue;
      }
      if (!isExported(field.name)) continue;
      found.push({
        name: name || field.name,
        path: [...path, i],
        type: field.type,
        omits: options.includes('omitempty'),
        omitsZero: options.includes('omitzero'),
        quotes: options.includes('string'),
        isNamed: name !== '',
      });
    }
  };
  walk(type, [], []);
  return found.filter(
    (field) =>
      !found.some(
        (other) =>
          other !== field && other.name === field.name && other.path.length < field.path.length,
      ),
  );
}
