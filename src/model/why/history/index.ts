/** The last pass over a finding: changes that the user made, but that never reached a container in the chain. */
import { nodeNamed } from '../../cluster/find.ts';
import { alsoSeen, because, type Finding } from '../finding.ts';
import { siteOf } from '../host/site.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { worksProbe } from '../net/fixes.ts';
import { joined } from './change.ts';
import { unappliedChanges } from './changes.ts';
import { explainLeftover } from './leftovers.ts';
import { withServices } from './services.ts';

export async function withHistory(q: Inquiry, finding: Finding): Promise<Finding> {
  const leftover = await explainLeftover(q, finding);
  // Another port or name would work too, but would keep the leftover.
  if (leftover) return because({ ...finding, fixes: [] }, leftover);
  const deeper = await withServices(q, finding);
  if (deeper?.isCause) return deeper;
  let result = deeper ?? finding;
  for (const container of await containersIn(q, finding)) {
    const probe =
      finding.probe ??
      finding.fixes.find(({ isRetry }) => !isRetry)?.probe ??
      worksProbe(container);
    const site = { ...siteOf(q, container, 'main'), container, probe: probe.command };
    for (const found of await unappliedChanges(site)) {
      if (finding.links.some(({ fact }) => fact.kind === found.links[0]?.fact.kind)) return finding;
      const change = { ...found, fixes: found.fixes.map((fix) => ({ ...fix, probe })) };
      if (found.bearsOn(finding)) return joined(finding, change);
      result = alsoSeen(result, change);
    }
  }
  return result;
}

/** Those nearest to the cause come first. */
async function containersIn(q: Inquiry, { links }: Finding): Promise<Inspected[]> {
  const found = new Map<string, Inspected>();
  for (const { about } of links.toReversed()) {
    if (about?.type !== 'container' || !about.node) continue;
    // Links name a task's container without the task's ID.
    const listed = nodeNamed(q.model, about.node)?.engine?.containers.find(
      ({ name }) => name === about.name,
    );
    const container = await q.container(about.node, listed?.id);
    if (container) found.set(container.Id, container);
  }
  return [...found.values()];
}
