/** Stepping through the messages of Raft or gossip. */
import type { Protocol } from '../../api/index.ts';
import { t } from '../../i18n/index.ts';
import { host } from './cluster.ts';
import { useCluster } from './cluster-store.ts';
import { showError } from './page-store.ts';

/** Pauses, and runs until the protocol's next message is in flight. */
export async function stepToMessage(protocol: Protocol): Promise<void> {
  showError('');
  if (await host().stepToMessage(protocol)) return;
  showError(
    protocol === 'raft'
      ? t`No Raft message was sent. Only a swarm with several managers sends them.`
      : t`No gossip message was sent between the nodes that are shown.`,
  );
}

/** Keeps a paused cluster paused. After a seek, the next input would otherwise resume it. */
export function stayPaused(): void {
  if (useCluster.getState().clock.paused) host().pause();
}

/** Runs a `chaos` command without resuming a paused cluster. */
export function chaosInPlace(line: string) {
  stayPaused();
  return host().chaos(line);
}
