/** Types as messages and `%T` write them. */
import type { Package } from './package.ts';
import {
  ANY,
  ArrayType,
  Basic,
  Chan,
  Interface,
  MapType,
  Named,
  Parameter,
  Pointer,
  Signature,
  Slice,
  Struct,
  Tuple,
  type Term,
  type Type,
} from './type.ts';

/** Whose names stand without the package: nobody's when a program asks for a type at run time. */
export function typeText(type: Type, within?: Package | 'everywhere'): string {
  const text = (t: Type): string => typeText(t, within);
  if (type instanceof Basic) return within === undefined && !type.isUntyped ? type.kind : type.name;
  if (type instanceof Named) {
    const args = type.args.length > 0 ? `[${type.args.map(text).join(',')}]` : '';
    const { package_ } = type;
    const isOwn = !package_ || package_ === within || within === 'everywhere';
    return `${isOwn ? '' : `${package_.name}.`}${type.name}${args}`;
  }
  if (type instanceof Pointer) return `*${text(type.of)}`;
  if (type instanceof Slice) return `[]${text(type.of)}`;
  if (type instanceof ArrayType) return `[${type.length}]${text(type.of)}`;
  if (type instanceof MapType) return `map[${text(type.key)}]${text(type.of)}`;
  if (type instanceof Chan) {
    const inner = text(type.of);
    const shown = type.of instanceof Chan && type.of.way === 'receive' ? `(${inner})` : inner;
    return `${type.way === 'receive' ? '<-' : ''}chan${type.way === 'send' ? '<-' : ''} ${shown}`;
  }
  if (type instanceof Struct) return structText(type, within);
  if (type instanceof Signature) return `func${signatureText(type, within)}`;
  if (type instanceof Interface) return interfaceText(type, within);
  if (type instanceof Tuple) return `(${type.items.map(text).join(', ')})`;
  if (type instanceof Parameter) return type.name;
  return '?';
}

function structText(type: Struct, within?: Package | 'everywhere'): string {
  if (type.fields.length === 0) return within ? 'struct{}' : 'struct {}';
  const fields = type.fields.map(({ name, type: of, isEmbedded, tag }) => {
    const own = isEmbedded ? '' : `${name} `;
    return `${own}${typeText(of, within)}${tag ? ` ${JSON.stringify(tag)}` : ''}`;
  });
  return within ? `struct{${fields.join('; ')}}` : `struct { ${fields.join('; ')} }`;
}

export function signatureText(type: Signature, within?: Package | 'everywhere'): string {
  const list = (types: readonly Type[], names: readonly string[], isVariadic: boolean) =>
    types
      .map((t, i) => {
        const name = within && names[i] ? `${names[i]} ` : '';
        const isRest = isVariadic && i === types.length - 1 && t instanceof Slice;
        return name + (isRest ? `...${typeText(t.of, within)}` : typeText(t, within));
      })
      .join(', ');
  const { params, results, names, resultNames, isVariadic } = type;
  const out = list(results, resultNames, false);
  const isPlain = results.length === 1 && !(within && resultNames[0]);
  const tail = results.length === 0 ? '' : isPlain ? ` ${out}` : ` (${out})`;
  return `(${list(params, names, isVariadic)})${tail}`;
}

const termsText = (terms: readonly Term[], within?: Package | 'everywhere') =>
  terms.map(({ tilde, type }) => `${tilde ? '~' : ''}${typeText(type, within)}`).join(' | ');

function interfaceText(type: Interface, within?: Package | 'everywhere'): string {
  if (type === ANY && within) return 'any';
  const { methods, terms, isComparable } = type;
  if (methods.length === 0 && terms.length === 0 && !isComparable)
    return within ? 'interface{}' : 'interface {}';
  if (methods.length === 0 && terms.length === 1 && !isComparable)
    return termsText(terms[0]!, within);
  const parts = [
    ...methods.map(({ name, type: of }) => `${name}${signatureText(of, within)}`),
    ...(isComparable ? ['comparable'] : []),
    ...terms.map((union) => termsText(union, within)),
  ];
  return within ? `interface{${parts.join('; ')}}` : `interface { ${parts.join('; ')} }`;
}
