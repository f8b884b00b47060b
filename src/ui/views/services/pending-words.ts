/** The scheduler's error message for a pending task, in plainer words. */

/** Each filter's message, and what it says about the nodes that it counts. */
const REASONS: readonly (readonly [
  RegExp,
  (nodes: string, constraints: readonly string[]) => string,
])[] = [
  [/not available for new tasks/, (n) => `${n} down, drained or paused`],
  [/insufficient resources/, (n) => `not enough CPU or memory on ${n}`],
  [/scheduling constraints not satisfied/, ruledOut],
  [/max replicas per node limit exceed/, (n) => `replica limit reached on ${n}`],
  [/unsupported platform/, (n) => `unsupported platform on ${n}`],
  [/host-mode port already in use/, (n) => `port in use on ${n}`],
  [/missing plugin/, (n) => `missing plugin on ${n}`],
];

function ruledOut(nodes: string, constraints: readonly string[]): string {
  if (constraints.length === 0) return `constraints rule out ${nodes}`;
  if (constraints.length === 1) return `constraint ${constraints[0]} rules out ${nodes}`;
  return `constraints ${constraints.join(', ')} rule out ${nodes}`;
}

/** Rewords "no suitable node (...)". Any other message is returned unchanged. Names the `constraints`, if given. */
export function pendingBecause(error: string, constraints: readonly string[] = []): string {
  const reasons = /^no suitable node \((.*)\)$/.exec(error)?.[1];
  if (reasons === undefined) return error;
  const parts = reasons.split(/; */).map((part) => {
    const nodes = /\d+ nodes?/.exec(part)?.[0] ?? 'nodes';
    return REASONS.find(([pattern]) => pattern.test(part))?.[1](nodes, constraints) ?? part;
  });
  return parts.join('; ');
}
