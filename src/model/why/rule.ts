/**
 * Named rules. A rule draws one conclusion, and its comment says what it takes as proof. rule.test.ts checks
 * that each has an example.
 */
import type { Finding } from './finding.ts';

export type Answer = Promise<Finding | undefined>;

type Found = Finding | readonly Finding[] | undefined;

/** Returns `apply`, with the name on each link that no rule below it has made. */
export function rule<Args extends unknown[], Result extends Found | Promise<Found>>(
  name: string,
  apply: (...args: Args) => Result,
): (...args: Args) => Result {
  const signed = (finding: Finding): Finding => ({
    ...finding,
    links: finding.links.map((link) => (link.rule ? link : { ...link, rule: name })),
  });
  const sign = (found: Found) => found && ('links' in found ? signed(found) : found.map(signed));
  return (...args) => {
    const found: Found | Promise<Found> = apply(...args);
    return (found instanceof Promise ? found.then(sign) : sign(found)) as Result;
  };
}

/** Tries the rules in order. The first one with an answer decides. */
export function firstOf<Args extends unknown[]>(
  rules: readonly NoInfer<(...args: Args) => Answer | Finding | undefined>[],
  ...args: Args
): Answer {
  return firstFor(rules, (each) => each(...args));
}

/** The answer for the first item that has one. */
export async function firstFor<Item>(
  items: Iterable<Item>,
  explain: (item: Item) => Answer | Finding | undefined,
): Answer {
  for (const item of items) {
    const found = await explain(item);
    if (found) return found;
  }
  return undefined;
}
