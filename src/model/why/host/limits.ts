/** Processes that the kernel refused to create. */
import type { Evidence } from '../../../api/index.ts';
import { rule, type Answer } from '../rule.ts';
import { serviceKey } from '../settings.ts';
import { optionFix } from './fixes.ts';
import { causeAt, evidenceAt, inspect, type Site } from './site.ts';

/** The kernel recorded that it refused a new process at one of the container's limits. */
export const processLimit = rule(
  'process limit reached',
  async (site: Site, matters: (entry: Evidence) => boolean): Answer => {
    const { q, container } = site;
    const entry = container && (await evidenceAt(site, 'fork-refused')).findLast(matters);
    if (!entry) return undefined;
    const { by, limit } = entry.fact;
    if (by === 'nproc')
      return causeAt(
        site,
        { kind: 'nproc-limit', limit },
        inspect(container, 'HostConfig.Ulimits'),
      );
    const higher = String(Math.max(100, 4 * limit));
    const nested = 'deploy.resources.limits.pids';
    const fixes = await optionFix(
      site,
      { drop: (flag) => flag === '--pids-limit', add: [['--pids-limit', higher]] },
      (await serviceKey(q, container, nested)) ? nested : 'pids_limit',
      Number(higher),
    );
    return causeAt(
      site,
      { kind: 'pids-limit', limit },
      inspect(container, 'HostConfig.PidsLimit'),
      fixes,
    );
  },
);
