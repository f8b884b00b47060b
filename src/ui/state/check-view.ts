/** The input of check sentences. They inspect the nodes' own reports, as they do in demos and in the grader. */
import type { ClusterReport } from '../../host/index.ts';
import { currentReport } from './host-report.ts';

export function checkView(): Pick<ClusterReport, 'screens' | 'requests' | 'nodes' | 'links'> {
  const { screens, requests, nodes, links } = currentReport();
  return { screens, requests, nodes, links };
}
