/** The inspector's details of gossip: the latest rumor, and how each failure detector reacted to a lost node. */
import { t } from '../../../i18n/index.ts';
import { currentMode } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { Detectors } from './Detectors.tsx';
import { Spread } from './Spread.tsx';
import { useGossip, useLoss } from './use-gossip.ts';
import './gossip.css';

export function GossipDetails() {
  const model = useGossip();
  const { loss } = useLoss();
  const now = useCluster((s) => s.clock.now);
  return (
    <>
      <h2>{t`Gossip`}</h2>
      {/* Real engines don't report when they detected a failure. */}
      {currentMode() !== 'real' && <Detectors loss={loss} now={now} />}
      {model && <Spread model={model} />}
    </>
  );
}
