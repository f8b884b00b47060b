/** The request whose whole route the Overview draws. */
import { useMemo } from 'react';
import { useCluster, useModel } from '../../state/cluster-store.ts';
import { lastChange, useCommands } from '../../state/command-store.ts';
import { usePage } from '../../state/page-store.ts';
import { useChosenRequest } from '../request/chosen.ts';
import { flowsOf } from '../request/flows.ts';
import { pathOf } from '../request/path.ts';

/** The followed request, or else that of the last command or of the open web page, whichever is newer. */
export function useShownRequest() {
  const chosen = useChosenRequest((s) => s.request);
  const hops = useCluster((s) => s.hops);
  const nodes = useModel((model) => model.nodes);
  // A new command arrives with an update of the cluster.
  const own = useCluster(() => lastChange()?.id);
  const hasPage = usePage((s) => s.web !== undefined);
  const visitedAfter = useCommands((s) => (hasPage ? s.visitedAfter : undefined));
  const flows = useMemo(() => {
    if (visitedAfter === undefined || visitedAfter < (own ?? 0))
      return flowsOf(hops).filter(({ cause }) => cause === own);
    // The page itself comes before its styles and images.
    return flowsOf(hops)
      .filter(({ cause }) => cause > visitedAfter)
      .toReversed();
  }, [hops, own, visitedAfter]);
  if (chosen) return chosen;
  const paths = flows.map((flow) => pathOf(flow, nodes)).filter(({ to, failure }) => to ?? failure);
  // The user's own request comes before the calls that a container made to answer it.
  return paths.find(({ from }) => !from) ?? paths[0];
}
