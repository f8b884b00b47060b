/** The page's cluster, as explanations read it. */
import { commandFacts } from '../../../model/index.ts';
import type { Source } from '../../../model/why/index.ts';
import { currentMode, host, simulated } from '../../state/cluster.ts';
import { currentModel, useCluster } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { backendKind, onlineLevel } from '../../state/mode.ts';
import { virtualNow } from '../../state/virtual-time.ts';

/** The adviser imports this file on every visit, so Why? itself loads only when it is needed. */
async function readCalls(id: string) {
  const { callsOn } = await import('../../../model/why/index.ts');
  return callsOn(simulated())!(id);
}

export function pageSource(): Source {
  const isOnServer = currentMode() === 'real' && backendKind() === 'rooms';
  return {
    model: currentModel(),
    commands: useCommands.getState().traces?.map(commandFacts),
    reach: isOnServer ? (onlineLevel() ?? 'offline') : undefined,
    now: () => virtualNow(useCluster.getState()),
    calls: currentMode() === 'real' ? undefined : readCalls,
    look: host().look.bind(host()),
  };
}
