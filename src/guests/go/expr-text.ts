/** Expressions as the compiler's messages show them (`syntax.String`). */
import type { Expr, Field, FunctionType } from './tree.ts';

const list = (items: readonly Expr[]) => items.map(exprText).join(', ');

function fields(of: readonly Field[]): string {
  return of
    .map(({ name, type }) => (name ? `${name.name} ${exprText(type)}` : exprText(type)))
    .join(', ');
}
function signature({ params, results }: FunctionType): string {
  const [first] = results;
  const out =
    results.length === 0
      ? ''
      : results.length === 1 && !first!.name
        ? ` ${exprText(first!.type)}`
        : ` (${fields(results)})`;
  return `(${fields(params)})${out}`;
}

export function exprText(x: Expr): string {
  switch (x.k) {
    case 'name':
      return x.name;
    case 'literal':
      return x.text;
    case 'composite':
      return `${x.of ? exprText(x.of) : ''}{${x.items.length > 0 ? '…' : ''}}`;
    case 'pair':
      return `${exprText(x.key)}: ${exprText(x.item)}`;
    case 'function':
      return `func${signature(x.signature)} {${x.body.list.length > 0 ? '…' : ''}}`;
    case 'paren':
      return `(${exprText(x.x)})`;
    case 'selector':
      return `${exprText(x.x)}.${x.name.name}`;
    case 'index':
      return `${exprText(x.x)}[${list(x.indices)}]`;
    case 'slice': {
      const part = (each: Expr | undefined) => (each ? exprText(each) : '');
      const max = x.max ? `:${exprText(x.max)}` : '';
      return `${exprText(x.x)}[${part(x.low)}:${part(x.high)}${max}]`;
    }
    case 'assertion':
      return `${exprText(x.x)}.(${x.to ? exprText(x.to) : 'type'})`;
    case 'call':
      return `${exprText(x.fn)}(${list(x.args)}${x.spread ? '...' : ''})`;
    case 'star':
      return `*${exprText(x.x)}`;
    case 'unary':
      return `${x.op}${exprText(x.x)}`;
    case 'binary':
      return `${exprText(x.x)} ${x.op}${x.assigns ? '=' : ''} ${exprText(x.y)}`;
    case 'array':
      return `[${x.length === '...' ? '...' : x.length ? exprText(x.length) : ''}]${exprText(x.of)}`;
    case 'struct':
      return `struct{${fields(x.fields)}}`;
    case 'signature':
      return `func${signature(x)}`;
    case 'interface':
      return x.methods.length + x.terms.length === 0 ? 'interface{}' : 'interface{…}';
    case 'map':
      return `map[${exprText(x.key)}]${exprText(x.of)}`;
    case 'chan':
      return `${x.way === 'receive' ? '<-' : ''}chan${x.way === 'send' ? '<-' : ''} ${exprText(x.of)}`;
    case 'ellipsis':
      return `...${exprText(x.of)}`;
    default:
      return 'BAD';
  }
}
