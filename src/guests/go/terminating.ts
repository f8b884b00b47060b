/** Whether anything can come behind a statement (`go/types/return.go`). */
import type { Call, Stmt } from './tree.ts';

export function terminates(s: Stmt | undefined, label?: string): boolean {
  switch (s?.k) {
    case 'return':
    case 'goto':
      return true;
    case 'expression':
      return s.x.k === 'call' && isPanic(s.x);
    case 'block':
      return endsFor(s.list);
    case 'if':
      return s.other !== undefined && terminates(s.then) && terminates(s.other);
    case 'for':
      return !s.test && !breaks(s.body, label, true);
    case 'labeled':
      return terminates(s.body, s.label.name);
    case 'switch':
    case 'typeswitch':
      return (
        s.cases.some(({ tests }) => !tests) &&
        s.cases.every(
          ({ body }) =>
            (endsFor(body) || body.at(-1)?.k === 'fallthrough') &&
            !body.some((each) => breaks(each, label, true)),
        )
      );
    case 'select':
      return s.cases.every(
        ({ body }) => endsFor(body) && !body.some((each) => breaks(each, label, true)),
      );
    default:
      return false;
  }
}

const isPanic = (x: Call) =>
  x.fn.k === 'name' && x.fn.name === 'panic' && x.fn.entity?.package_ === undefined;

export const endsFor = (list: readonly Stmt[]): boolean =>
  terminates(list.findLast((each) => each.k !== 'empty'));

/** Whether a `break` leaves the statement around this. */
function breaks(s: Stmt | undefined, label: string | undefined, isPlain: boolean): boolean {
  const within = (each: Stmt | undefined) => breaks(each, label, isPlain);
  const deeper = (each: Stmt) => breaks(each, label, false);
  switch (s?.k) {
    case 'break':
      return s.label ? s.label.name === label : isPlain;
    case 'block':
      return s.list.some(within);
    case 'if':
      return within(s.then) || within(s.other);
    case 'labeled':
      return within(s.body);
    case 'for':
    case 'range':
      return deeper(s.body);
    case 'switch':
    case 'typeswitch':
    case 'select':
      return (s.cases as readonly { readonly body: readonly Stmt[] }[]).some(({ body }) =>
        body.some(deeper),
      );
    default:
      return false;
  }
}
