/** Checks that something is gone from a node. From format 2 on, they don't pass just because the node is off. */
import { unless } from '../../sim/conditions/index.ts';
import type { Check } from '../lab/lab.ts';

/** The kinds of statement that read a node's own lists, which are empty while it's off. */
const LOCAL = /^(container|image|network|project|node1 runs) /;
const ABSENT = /^(gone|is gone from|no)$/;

export function withNodeOn(check: Check): Check {
  const { kind = '', values = [] } = check.statement ?? {};
  if (!LOCAL.test(kind) || !values.some((value) => ABSENT.test(value))) return check;
  return {
    ...check,
    evaluate(view) {
      const all = Object.values(view.screens);
      const named = all.filter(({ name }) => values.includes(name));
      const nodes = named.length > 0 ? named : all;
      if (nodes.some(({ power }) => power !== 'off')) return check.evaluate(view);
      return unless(false, { kind: 'host-off', name: nodes[0]?.name ?? 'node1' });
    },
  };
}
