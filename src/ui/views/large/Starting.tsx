/** The progress of a large cluster's start. */
import { formatNumber, t } from '../../../i18n/index.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { simulated } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import './large.css';

function cancel(): void {
  simulated().kill();
  history.replaceState({ drydock: 'fresh' }, '', '?nodes=3');
  location.reload();
}

export function Starting() {
  const forming = useCluster((s) => s.forming);
  const count = useCluster((s) => s.outline?.size ?? s.model.nodes.length);
  const title = t`Starting ${formatNumber(count)} nodes…`;
  const percent = forming && Math.floor((100 * forming.done) / forming.total);
  return (
    <Dialog title={title} className="large-dialog" isBare onClose={cancel}>
      <h2>{title}</h2>
      <progress aria-label={t`Progress`} value={forming?.done || undefined} max={forming?.total} />
      <p>
        {forming?.done
          ? t`The nodes are joining the swarm: ${percent}%`
          : t`The nodes are booting.`}
      </p>
      <div className="racks-buttons">
        <button type="button" onClick={cancel}>{t`Cancel`}</button>
      </div>
    </Dialog>
  );
}
