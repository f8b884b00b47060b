/** A change that never took effect, and tests of its bearing on a failure. */
import { because, follow, type Finding } from '../finding.ts';
import { shortName, type ContainerSite } from '../host/site.ts';
import type { Kinds } from './kinds.ts';

/** A finding that counts as a cause only if it touches what failed. */
export interface Suspect extends Finding {
  readonly bearsOn: (failure: Finding) => boolean;
}

/** The suspects of all the rules, in their order. */
export async function suspectsOf<Args extends unknown[]>(
  rules: readonly NoInfer<(...args: Args) => Suspect[] | Promise<Suspect[]>>[],
  ...args: Args
): Promise<Suspect[]> {
  const found: Suspect[] = [];
  for (const each of rules) found.push(...(await each(...args)));
  return found;
}

export const wordsOf = (text = ''): string[] => text.match(/[\w.-]+/g) ?? [];

/** Whether any of the words is in a name, address or path that a finding states. */
export const mentions = ({ links }: Finding, words: readonly string[]): boolean =>
  links
    .flatMap(({ fact }) => Object.entries(fact))
    // An exit status or a line number would match any setting of 0 or 1.
    .filter(([key]) => !['kind', 'status', 'line'].includes(key))
    .some(([, value]) => wordsOf(String(value)).some((word) => words.includes(word)));

/** Whether a failure ends in the site's container, with one of these kinds of fact. */
export function endsIn({ links }: Finding, { container }: ContainerSite, kinds: Kinds): boolean {
  const last = links.findLast(({ relation }) => relation !== 'evidence');
  return last?.about?.name === shortName(container) && kinds.includes(last.fact.kind);
}

/** Whether one of a finding's facts contains the text. */
export const states = ({ links }: Finding, text: string): boolean =>
  links.some(({ fact }) => Object.values(fact).join(' ').includes(text));

/** Continues a failure with a change that bears on it. */
export function joined({ links, fixes, isCause }: Finding, change: Finding): Finding {
  // The user has made this edit already.
  const others = fixes.filter(({ edits }) =>
    edits.every(({ before, after }) => String(before) !== String(after)),
  );
  if (isCause) return { ...follow(links, 'and', change), fixes: [...change.fixes, ...others] };
  return because(
    { links: links.filter(({ relation }) => relation !== 'evidence'), fixes: others, isCause },
    change,
  );
}
