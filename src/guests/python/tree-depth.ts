/** How deep a program's text may nest: the compiler goes down into it with calls of its own. */
import { refuseDeepTree } from '../../lib/base/index.ts';
import type { Expr, Stmt } from './tree.ts';

/** Nodes within nodes: `a + b + c` hangs on its last sign, and an `elif` on the `if` before it. */
const DEPTH_MAX = 600;

export class TooDeep extends Error {}
export const tooDeep = (): Error =>
  new TooDeep('maximum recursion depth exceeded during compilation');

export function checkDepth(statements: readonly (Stmt | Expr)[]): void {
  refuseDeepTree(statements, DEPTH_MAX, tooDeep);
}
