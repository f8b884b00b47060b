/** The native half of the module ast: our syntax tree as CPython's nodes (`Parser/Python.asdl`). */
import { BINARY, COMPARE, UNARY } from '../node-names.ts';
import { natives } from '../builtins.ts';
import { compiled } from '../importing.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { parseExpression, parsePython } from '../parser.ts';
import type { Expr, Parameter, Stmt } from '../tree.ts';
import { NotSimulated, PyDict, PyList, PyTuple, type Value } from '../values.ts';
import { setItem } from '../keys.ts';

/** ('$', kind, fields): ast.py makes its objects of these. */
function node(
  kind: string,
  fields: Readonly<Record<string, Value>> = {},
  from?: Pick<Expr, 'line' | 'place'>,
): Value {
  const made = new PyDict();
  for (const [name, value] of Object.entries(fields)) setItem(made, name, value);
  if (from) {
    const { place, line } = from;
    setItem(made, 'lineno', place?.line ?? line);
    setItem(made, 'col_offset', place?.column ?? 0);
    setItem(made, 'end_lineno', place?.endLine ?? line);
    setItem(made, 'end_col_offset', place?.end ?? 0);
  }
  return new PyTuple(['$', kind, made]);
}
const list = (items: readonly Value[]) => new PyList([...items]);

type Use = 'Load' | 'Store' | 'Del';

const optional = (e: Expr | undefined): Value => (e ? expression(e) : null);
const all = (items: readonly Expr[], use: Use = 'Load') =>
  list(items.map((e) => expression(e, use)));

function parameters(params: readonly Parameter[]): Value {
  const arg = ({ name, note }: Parameter) => node('arg', { arg: name, annotation: optional(note) });
  const of = (kind: Parameter['kind']) => params.filter((each) => each.kind === kind);
  const plain = of('plain');
  const one = (kind: Parameter['kind']) => of(kind).map(arg)[0] ?? null;
  return node('arguments', {
    posonlyargs: list(plain.filter(({ isPlaced }) => isPlaced).map(arg)),
    args: list(plain.filter(({ isPlaced }) => !isPlaced).map(arg)),
    vararg: one('args'),
    kwonlyargs: list(of('named').map(arg)),
    kw_defaults: list(of('named').map(({ fallback }) => optional(fallback))),
    kwarg: one('kwargs'),
    defaults: list(plain.flatMap(({ fallback }) => (fallback ? [expression(fallback)] : []))),
  });
}

// oxlint-disable-next-line max-lines-per-function -- one case for each kind of expression
function expression(e: Expr, use: Use = 'Load'): Value {
  const ctx = node(use);
  switch (e.t) {
    case 'const':
      return node('Constant', { value: e.value }, e);
    case 'name':
      return node('Name', { id: e.id, ctx }, e);
    case 'attr':
      return node('Attribute', { value: expression(e.value), attr: e.name, ctx }, e);
    case 'item':
      return node('Subscript', { value: expression(e.value), slice: expression(e.index), ctx }, e);
    case 'slice': {
      const [lower, upper, step] = [0, 1, 2].map((i) => optional(e.parts[i])) as [
        Value,
        Value,
        Value,
      ];
      return node('Slice', { lower, upper, step }, e);
    }
    case 'tuple':
    case 'list':
      return node(e.t === 'tuple' ? 'Tuple' : 'List', { elts: all(e.items, use), ctx }, e);
    case 'set':
      return node('Set', { elts: all(e.items) }, e);
    case 'dict':
      return node('Dict', { keys: list(e.keys.map(optional)), values: all(e.values) }, e);
    case 'binary': {
      const op = node(BINARY[e.op]!);
      return node('BinOp', { left: expression(e.left), op, right: expression(e.right) }, e);
    }
    case 'unary':
      return node('UnaryOp', { op: node(UNARY[e.op]!), operand: expression(e.value) }, e);
    case 'and':
    case 'or':
      return node('BoolOp', { op: node(e.t === 'and' ? 'And' : 'Or'), values: all(e.items) }, e);
    case 'compare': {
      const ops = list(e.ops.map((op) => node(COMPARE[op]!)));
      return node('Compare', { left: expression(e.left), ops, comparators: all(e.rights) }, e);
    }
    case 'call': {
      const plain = e.args.filter(({ name, star }) => name === undefined && star !== 2);
      const named = e.args.filter(({ name, star }) => name !== undefined || star === 2);
      return node(
        'Call',
        {
          func: expression(e.fn),
          args: list(
            plain.map(({ star, value }) =>
              star === 1 ? node('Starred', { value: expression(value), ctx }) : expression(value),
            ),
          ),
          keywords: list(
            named.map(({ name, value }) =>
              node('keyword', { arg: name ?? null, value: expression(value) }),
            ),
          ),
        },
        e,
      );
    }
    case 'lambda':
      return node('Lambda', { args: parameters(e.params), body: expression(e.body) }, e);
    case 'if': {
      const fields = {
        test: expression(e.test),
        body: expression(e.yes),
        orelse: expression(e.no),
      };
      return node('IfExp', fields, e);
    }
    case 'star':
      return node('Starred', { value: expression(e.value, use), ctx }, e);
    case 'walrus': {
      const target = node('Name', { id: e.id, ctx: node('Store') }, e);
      return node('NamedExpr', { target, value: expression(e.value) }, e);
    }
    case 'yield':
      return node('Yield', { value: optional(e.value) }, e);
    case 'from':
      return node(e.isAwait === true ? 'Await' : 'YieldFrom', { value: optional(e.value) }, e);
    case 'format': {
      const parts = e.parts.map(({ text, value, conversion, format }) =>
        value
          ? node('FormattedValue', {
              value: expression(value),
              conversion: conversion === undefined ? -1 : conversion.charCodeAt(0),
              format_spec: optional(format),
            })
          : node('Constant', { value: text ?? '' }),
      );
      return node('JoinedStr', { values: list(parts) }, e);
    }
    case 'comp': {
      const generators = list(
        e.loops.map(({ target, source, tests }) =>
          node('comprehension', {
            target: expression(target, 'Store'),
            iter: expression(source),
            ifs: all(tests),
            is_async: 0,
          }),
        ),
      );
      const kinds = { list: 'ListComp', set: 'SetComp', dict: 'DictComp', gen: 'GeneratorExp' };
      const own =
        e.kind === 'dict'
          ? { key: expression(e.item), value: expression(e.value!) }
          : { elt: expression(e.item) };
      return node(kinds[e.kind], { ...own, generators }, e);
    }
  }
}

const body = (statements: readonly Stmt[]) => list(statements.map(statement));
const names = (given: readonly { readonly name: string; readonly as?: string | undefined }[]) =>
  list(given.map(({ name, as }) => node('alias', { name, asname: as ?? null })));

// oxlint-disable-next-line complexity, max-lines-per-function -- one case for each kind of statement
function statement(s: Stmt): Value {
  switch (s.t) {
    case 'expr':
      return node('Expr', { value: expression(s.value) }, s);
    case 'assign':
      return node('Assign', { targets: all(s.targets, 'Store'), value: expression(s.value) }, s);
    case 'aug': {
      const target = expression(s.target, 'Store');
      return node('AugAssign', { target, op: node(BINARY[s.op]!), value: expression(s.value) }, s);
    }
    case 'note': {
      const simple = s.target.t === 'name' ? 1 : 0;
      const target = expression(s.target, 'Store');
      const fields = { target, annotation: expression(s.type), value: optional(s.value), simple };
      return node('AnnAssign', fields, s);
    }
    case 'return':
      return node('Return', { value: optional(s.value) }, s);
    case 'raise':
      return node('Raise', { exc: optional(s.value), cause: optional(s.cause) }, s);
    case 'pass':
    case 'break':
    case 'continue':
      return node(`${s.t[0]!.toUpperCase()}${s.t.slice(1)}`, {}, s);
    case 'global':
    case 'nonlocal':
      return node(s.t === 'global' ? 'Global' : 'Nonlocal', { names: list(s.names) }, s);
    case 'del':
      return node('Delete', { targets: all(s.targets, 'Del') }, s);
    case 'assert':
      return node('Assert', { test: expression(s.test), msg: optional(s.message) }, s);
    case 'import':
      return node('Import', { names: names(s.names) }, s);
    case 'import-from':
      return node(
        'ImportFrom',
        { module: s.module || null, names: names(s.names), level: s.level },
        s,
      );
    case 'if':
    case 'while': {
      const fields = { test: expression(s.test), body: body(s.body), orelse: body(s.other) };
      return node(s.t === 'if' ? 'If' : 'While', fields, s);
    }
    case 'for': {
      const target = expression(s.target, 'Store');
      const iter = expression(s.source);
      return node('For', { target, iter, body: body(s.body), orelse: body(s.other) }, s);
    }
    case 'with': {
      const items = s.items.map(({ value, target }) =>
        node('withitem', {
          context_expr: expression(value),
          optional_vars: target ? expression(target, 'Store') : null,
        }),
      );
      return node('With', { items: list(items), body: body(s.body) }, s);
    }
    case 'try': {
      const handlers = s.handlers.map((each) =>
        node(
          'ExceptHandler',
          {
            type: optional(each.type),
            name: each.name ?? null,
            body: body(each.body),
          },
          each,
        ),
      );
      const fields = { body: body(s.body), handlers: list(handlers), orelse: body(s.other) };
      return node('Try', { ...fields, finalbody: body(s.last) }, s);
    }
    case 'def': {
      const decorators = all(s.decorators);
      const fields = { name: s.name, args: parameters(s.params), body: body(s.body) };
      const more = {
        decorator_list: decorators,
        returns: optional(s.returns),
        type_params: list([]),
      };
      return node(s.isAsync ? 'AsyncFunctionDef' : 'FunctionDef', { ...fields, ...more }, s);
    }
    case 'class': {
      const bases = s.args.filter(({ name }) => name === undefined).map(({ value }) => value);
      const keywords = s.args.flatMap(({ name, value }) =>
        name === undefined ? [] : [node('keyword', { arg: name, value: expression(value) })],
      );
      const fields = {
        name: s.name,
        bases: all(bases),
        keywords: list(keywords),
        body: body(s.body),
      };
      return node(
        'ClassDef',
        { ...fields, decorator_list: all(s.decorators), type_params: list([]) },
        s,
      );
    }
    default:
      throw new NotSimulated(`ast of the statement ${s.t}`);
  }
}

NATIVE_MODULES.set(
  '_syntax',
  () =>
    new Map<string, Value>(
      natives({
        parse: (_vm, [source, file, mode]) =>
          compiled(source as string, file as string, () =>
            mode === 'eval'
              ? node('Expression', { body: expression(parseExpression(source as string)) })
              : node('Module', {
                  body: body(parsePython(source as string)),
                  type_ignores: list([]),
                }),
          ),
      }),
    ),
);
