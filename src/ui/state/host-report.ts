/** The host's raw state, merged from its updates. It is private to this folder: views read the model. */
import type { ClusterReport, ClusterUpdate } from '../../host/index.ts';
import { isEqual } from '../../model/index.ts';
import { ANSWERS_US } from './virtual-time.ts';

let report: ClusterReport = { nodes: [], links: [], screens: {} };

export const currentReport = (): ClusterReport => report;

let countedAt = 0;

/**
 * Answers come with every update, and would redraw the picture and the timeline each time. A
 * failure is shown at once.
 */
export function requestsToShow({ clock, requests }: ClusterUpdate): ClusterUpdate['requests'] {
  const shown = report.requests;
  const since = clock.now - countedAt;
  const isSoon = !clock.paused && since > 0 && since < ANSWERS_US * Math.min(1, clock.speed);
  const isAlike = shown?.rate === requests?.rate && shown?.port === requests?.port;
  if (isSoon && isAlike && isEqual(shown?.failed, requests?.failed)) return shown;
  countedAt = clock.now;
  return requests;
}

/** Lists that didn't change keep their identity, so that the model can skip them. */
export function mergeReport(
  update: ClusterUpdate,
  hops: ClusterReport['hops'] = [],
): ClusterReport {
  const { clock, nodes, links, faults, requests, inFlight, linkHolds, outline } = update;
  const names = outline?.detailed ?? nodes.map(({ name }) => name);
  const screens = names.flatMap((name) => {
    const screen = update.screens[name] ?? report.screens[name];
    return screen ? [[name, screen] as const] : [];
  });
  report = {
    now: clock.now,
    nodes: isEqual(report.nodes, nodes) ? report.nodes : nodes,
    links: isEqual(report.links, links) ? report.links : links,
    faults,
    screens: Object.fromEntries(screens),
    requests,
    inFlight,
    linkHolds,
    hops,
    detailed: outline?.detailed,
  };
  return report;
}
