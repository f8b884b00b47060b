/** The records of a cluster's calls, and what the page makes of them. */
import type { InlineCluster } from '../host/inline/index.ts';
import { modelOf } from '../model/index.ts';
import { CallRecords } from '../model/waterfall/index.ts';

/** The records as a page has them that follows the request `id`. */
export function callsOf(cluster: InlineCluster, id = ''): CallRecords {
  const report = cluster.report({ withCalls: true, followed: [id] });
  return new CallRecords(report, modelOf(report));
}
