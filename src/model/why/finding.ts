/** Parts of an explanation, and how they are joined. */
import type { RequestFailure } from '../../api/index.ts';
import type { Fix, Link, NodeCommand, Subject } from './chain.ts';
import type { Fact } from './words.ts';

/** A chain without its subject. The first link is the symptom. */
export interface Finding {
  readonly links: readonly Link<Fact>[];
  readonly fixes: readonly Fix[];
  /** Whether the last link is an established cause. */
  readonly isCause: boolean;
  /** The test of the symptom, for fixes that are added later. */
  readonly probe?: NodeCommand;
  /** Set if the symptom is a failed request of `chaos traffic`. */
  readonly traffic?: Pick<RequestFailure, 'target'>;
}

/** Continues `links` with another finding, whose symptom gets the given relation. */
export function follow(
  links: readonly Link<Fact>[],
  relation: 'because' | 'after' | 'and' | 'evidence',
  next: Finding | undefined,
): Finding {
  const [first, ...rest] = next?.links ?? [];
  if (!next || !first) return { links, fixes: [], isCause: false };
  if (relation === 'evidence')
    return { links: [...links, { ...first, relation }], fixes: [], isCause: false };
  return { ...next, links: [...links, { ...first, relation }, ...rest] };
}

export const disruptive = (fixes: readonly Fix[]): Fix[] =>
  fixes.map((fix) => ({ ...fix, isDisruptive: true }));

export function link(fact: Fact, node: string, command: string, about?: Subject): Link<Fact> {
  return { fact, relation: 'symptom', shownBy: { node, command }, about };
}

export const cause = (last: Link<Fact>, fixes: readonly Fix[] = []): Finding => ({
  links: [last],
  fixes,
  isCause: true,
});

/** A fact whose own cause is unknown. */
export const open = (last: Link<Fact>): Finding => ({ links: [last], fixes: [], isCause: false });

/** Adds the deeper cause, if one is known. A bare link explains nothing by itself. */
export function because(start: Finding | Link<Fact>, deeper: Finding | undefined): Finding {
  const first = 'links' in start ? start : open(start);
  if (!deeper) return first;
  const joined = follow(first.links, 'because', deeper);
  return { ...joined, fixes: [...joined.fixes, ...first.fixes] };
}

/** A fix that consists of commands on one node. Without a probe, nothing could show that it works. */
export function fixBy(probe: NodeCommand | undefined, node: string, ...commands: string[]): Fix[] {
  return probe
    ? [{ edits: [], commands: commands.map((command) => ({ node, command })), probe }]
    : [];
}

/** Makes fixes prove themselves against an outer symptom. */
export const probedBy = (probe: NodeCommand, finding: Finding): Finding => ({
  ...finding,
  probe,
  fixes: finding.fixes.map((fix) => ({ ...fix, probe })),
});

/** Adds a fact that may matter to a finding whose cause is unknown. A trial decides about its fixes. */
export const alsoSeen = (finding: Finding, other: Finding): Finding => ({
  ...finding,
  links: finding.isCause ? finding.links : follow(finding.links, 'evidence', other).links,
  fixes: [...finding.fixes, ...other.fixes],
});

export const hasFact = ({ links }: Finding, ...kinds: readonly Fact['kind'][]): boolean =>
  links.some(({ fact }) => kinds.includes(fact.kind));
