/** Statements of newer versions, said in those that the compiler knows: `except*`, `type`, and `def f[T]`. */
import type { ClassNode, Expr, FunctionNode, Handler, Stmt, TypeParameter } from './tree.ts';

const name = (id: string, line: number): Expr => ({ t: 'name', id, line });
const none = (line: number): Expr => ({ t: 'const', value: null, line });
const text = (value: string, line: number): Expr => ({ t: 'const', value, line });
const call = (fn: string, line: number, ...args: readonly Expr[]): Expr => ({
  t: 'call',
  fn: name(fn, line),
  args: args.map((value) => ({ value })),
  line,
});
const assign = (target: Expr, value: Expr): Stmt => ({
  t: 'assign',
  targets: [target],
  value,
  line: value.line,
});
const isThere = (value: Expr): Expr => ({
  t: 'compare',
  left: value,
  ops: ['is not'],
  rights: [none(value.line)],
  line: value.line,
});

/** The handlers of `except*`: each takes its part of the group, and what is left is raised again. */
export function groupHandlers(handlers: readonly Handler[], mark: number): readonly Handler[] {
  const { line } = handlers[0]!;
  const rest = `$rest${mark}`;
  const part = `$part${mark}`;
  const body = handlers.flatMap((handler): readonly Stmt[] => {
    const at = handler.line;
    const pair: Expr = { t: 'tuple', items: [name(part, at), name(rest, at)], line: at };
    const bound =
      handler.name === undefined ? [] : [assign(name(handler.name, at), name(part, at))];
    return [
      assign(pair, call('$split', at, name(rest, at), handler.type ?? none(at))),
      {
        t: 'if',
        test: isThere(name(part, at)),
        body: [...bound, ...handler.body],
        other: [],
        line: at,
      },
    ];
  });
  const last: Stmt = {
    t: 'if',
    test: isThere(name(rest, line)),
    body: [{ t: 'raise', value: name(rest, line), line, isAgain: true }],
    other: [],
    line,
  };
  return [{ type: name('BaseException', line), name: rest, body: [...body, last], line }];
}

/** Type parameters are variables of a function of their own around the definition. */
export function withTypes(
  made: string,
  types: readonly TypeParameter[],
  definition: Stmt,
  mark: number,
): readonly Stmt[] {
  const { line } = definition;
  const around: FunctionNode = {
    t: 'def',
    isAsync: false,
    name: `$types${mark}`,
    params: [],
    decorators: [],
    line,
    body: [
      ...types.map((each) =>
        assign(
          name(each.name, line),
          call('$type', line, text(each.kind, line), text(each.name, line)),
        ),
      ),
      definition,
      { t: 'return', value: name(made, line), line },
    ],
  };
  return [around, assign(name(made, line), call(around.name, line))];
}

export function definitionWithTypes(node: FunctionNode | ClassNode, mark: number): readonly Stmt[] {
  return node.types
    ? withTypes(node.name, node.types, { ...node, types: undefined }, mark)
    : [node];
}

/** `type X = value`: the value is looked up when somebody asks. */
export function typeAlias(
  { name: alias, types, value, line }: Extract<Stmt, { t: 'type' }>,
  mark: number,
): readonly Stmt[] {
  const late: Expr = { t: 'lambda', params: [], body: value, line };
  const made = assign(name(alias, line), call('$alias', line, text(alias, line), late));
  return types ? withTypes(alias, types, made, mark) : [made];
}
