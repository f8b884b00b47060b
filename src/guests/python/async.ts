/**
 * `async with` and `async for`, said in statements that the compiler knows. A coroutine is a generator,
 * and `await` is `yield from`: what asyncio waits for comes out of the outermost one.
 */
import type { Expr, Stmt } from './tree.ts';

const name = (id: string, line: number): Expr => ({ t: 'name', id, line });
const assign = (target: Expr, value: Expr): Stmt => ({
  t: 'assign',
  targets: [target],
  value,
  line: value.line,
});

export const awaited = (value: Expr): Expr => ({
  t: 'from',
  value,
  isAwait: true,
  line: value.line,
});

/** All of an asynchronous iterator, for a comprehension. */
export function drained(value: Expr): Expr {
  const { line } = value;
  return awaited({ t: 'call', fn: name('$drain', line), args: [{ value }], line });
}

function method(of: Expr, called: string, ...args: Expr[]): Expr {
  const { line } = of;
  const fn: Expr = { t: 'attr', value: of, name: called, line };
  return { t: 'call', fn, args: args.map((value) => ({ value })), line };
}

/** One item of an `async with`; `mark` makes the names of what is kept its own. */
export function asyncWith(
  value: Expr,
  target: Expr | undefined,
  body: readonly Stmt[],
  mark: number,
): readonly Stmt[] {
  const { line } = value;
  const manager = name(`$manager${mark}`, line);
  const error = name(`$error${mark}`, line);
  const caught = name(`$caught${mark}`, line);
  const none: Expr = { t: 'const', value: null, line };
  const type: Expr = { t: 'attr', value: caught, name: '__class__', line };
  const refuses = awaited(method(manager, '__aexit__', type, caught, none));
  const raiseAgain: Stmt = {
    t: 'if',
    test: { t: 'unary', op: 'not', value: refuses, line },
    body: [{ t: 'raise', line }],
    other: [],
    line,
  };
  const fine: Expr = { t: 'compare', left: error, ops: ['is'], rights: [none], line };
  const leave = awaited(method(manager, '__aexit__', none, none, none));
  const entered = awaited(method(manager, '__aenter__'));
  return [
    assign(manager, value),
    assign(target ?? name(`$entered${mark}`, line), entered),
    assign(error, none),
    {
      t: 'try',
      body,
      handlers: [
        {
          type: name('BaseException', line),
          name: `$caught${mark}`,
          body: [assign(error, caught), raiseAgain],
          line,
        },
      ],
      other: [],
      last: [{ t: 'if', test: fine, body: [{ t: 'expr', value: leave, line }], other: [], line }],
      line,
    },
  ];
}

export function asyncFor(loop: Extract<Stmt, { t: 'for' }>, mark: number): readonly Stmt[] {
  const { line, target, source, body, other } = loop;
  const iterator = name(`$iterator${mark}`, line);
  const more = name(`$more${mark}`, line);
  const flag = (value: boolean): Stmt => assign(more, { t: 'const', value, line });
  const step: Stmt = {
    t: 'try',
    body: [assign(target, awaited(method(iterator, '__anext__')))],
    handlers: [
      {
        type: name('StopAsyncIteration', line),
        body: [flag(false), { t: 'continue', line }],
        line,
      },
    ],
    other: [],
    last: [],
    line,
  };
  return [
    assign(iterator, method(source, '__aiter__')),
    flag(true),
    { t: 'while', test: more, body: [step, ...body], other, line },
  ];
}
