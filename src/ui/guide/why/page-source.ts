/** The page's cluster, as explanations read it. */
import { commandFacts } from '../../../model/index.ts';
import { callsOn, type Source } from '../../../model/why/index.ts';
import { currentMode, host, simulated } from '../../state/cluster.ts';
import { currentModel, useCluster } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { backendKind, onlineLevel } from '../../state/mode.ts';
import { virtualNow } from '../../state/virtual-time.ts';

export function pageSource(): Source {
  const isOnServer = currentMode() === 'real' && backendKind() === 'rooms';
  return {
    model: currentModel(),
    commands: useCommands.getState().traces?.map(commandFacts),
    reach: isOnServer ? (onlineLevel() ?? 'offline') : undefined,
    now: () => virtualNow(useCluster.getState()),
    calls: currentMode() === 'real' ? undefined : callsOn(simulated()),
    look: host().look.bind(host()),
  };
}
