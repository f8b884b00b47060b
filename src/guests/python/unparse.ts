/** The text of an expression as `ast.unparse` writes it: what an annotation is that is not looked up. */
import { floatText, quoted } from './text.ts';
import type { Expr } from './tree.ts';
import { PyFloat, PySingleton, type Value } from './values.ts';

function constant(v: Value): string {
  if (v === null) return 'None';
  if (typeof v === 'boolean') return v ? 'True' : 'False';
  if (typeof v === 'string') return quoted(v);
  if (v instanceof PyFloat) return floatText(v.value);
  if (v instanceof PySingleton) return '...';
  return String(v as number);
}

/** How tightly each binds. */
const LEVELS: Readonly<Record<string, number>> = {
  or: 1,
  and: 2,
  not: 3,
  '|': 5,
  '^': 6,
  '&': 7,
  '<<': 8,
  '>>': 8,
  '+': 9,
  '-': 9,
  '**': 12,
};
const levelOf = (op: string) => LEVELS[op] ?? 10;

export function textOf(e: Expr, least = 0): string {
  const within = (level: number, text: string) => (level < least ? `(${text})` : text);
  switch (e.t) {
    case 'const':
      return constant(e.value);
    case 'name':
      return e.id;
    case 'attr':
      return `${textOf(e.value, 14)}.${e.name}`;
    case 'item': {
      const index = e.index.t === 'tuple' && e.index.items.length > 0 ? e.index.items : [e.index];
      return `${textOf(e.value, 14)}[${index.map((each) => textOf(each)).join(', ')}]`;
    }
    case 'list':
      return `[${e.items.map((each) => textOf(each)).join(', ')}]`;
    case 'tuple':
      return `(${e.items.map((each) => textOf(each)).join(', ')}${e.items.length === 1 ? ',' : ''})`;
    case 'binary': {
      const level = levelOf(e.op);
      return within(level, `${textOf(e.left, level)} ${e.op} ${textOf(e.right, level + 1)}`);
    }
    case 'unary':
      return within(11, `${e.op === 'not' ? 'not ' : e.op}${textOf(e.value, 11)}`);
    case 'and':
    case 'or':
      return within(
        levelOf(e.t),
        e.items.map((each) => textOf(each, levelOf(e.t))).join(` ${e.t} `),
      );
    case 'star':
      return `*${textOf(e.value, 14)}`;
    case 'call': {
      const args = e.args.map(({ name, star, value }) => {
        const before = name === undefined ? '*'.repeat(star ?? 0) : `${name}=`;
        return before + textOf(value);
      });
      return `${textOf(e.fn, 14)}(${args.join(', ')})`;
    }
    default:
      return '...';
  }
}
