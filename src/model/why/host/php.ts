/** Fatal errors of PHP scripts. With `display_errors`, the page has status 200, so no request fails. */
import type { EvidenceOf } from '../../../api/index.ts';
import { because, follow, type Finding } from '../finding.ts';
import { rule } from '../rule.ts';
import { explainRefusalBefore } from './servers.ts';
import { causeAt, inside, messageOf, observed, shortName, type ContainerSite } from './site.ts';

/** PHP recorded a fatal error, and the extension that it lacks if that is the reason. */
export const explainFatal = rule(
  'fatal error in PHP',
  async (outer: ContainerSite, entry: EvidenceOf<'php-fatal'>): Promise<Finding> => {
    const site = { ...outer, at: entry.at };
    const { error, extension } = entry.fact;
    const name = shortName(site.container);
    const failed = observed(site, { kind: 'php-fatal', name, error: messageOf(error) });
    if (extension)
      return because(
        failed,
        causeAt(site, { kind: 'php-extension', extension }, inside(site, 'php', '-m')),
      );
    const request = (await site.q.evidenceOf(site.node, 'request-failed')).findLast(
      ({ container, cause, at }) =>
        container === entry.container && cause === entry.cause && at <= entry.at,
    );
    const before = request
      ? await site.q.explainEvidence(site.node, request)
      : await explainRefusalBefore(site, entry);
    return follow(failed.links, 'after', before);
  },
);
