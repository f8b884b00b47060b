/** The reconciliation loop: Swarm compares the desired state with what is running, and acts on the difference. */
import { RefreshCw } from 'lucide-react';
import { plural } from '../../state/words';
import type { ServiceModel } from '../overview/model';
import { Replicas, updateText } from '../overview/Replicas';

export function Loop({ service }: { readonly service: ServiceModel }) {
  const { desired, running, mode, update } = service;
  const isUpdating = update === 'updating' || update === 'rollback_started';
  const isConverged = running === desired && !isUpdating && !update?.endsWith('paused');
  return (
    <div className="loop" data-closed={isConverged}>
      <p>
        <strong>
          {desired} desired, {running} {mode === 'job' ? 'completed' : 'running'}
        </strong>
        <Replicas service={service} most={8} />
      </p>
      <p>
        <RefreshCw size={13} aria-hidden />
        <span>{isConverged ? 'Converged. Swarm has nothing to do.' : nextStep(service)}</span>
      </p>
    </div>
  );
}

function nextStep(service: ServiceModel): string {
  const { desired, running, starting, pending, update, mode } = service;
  if (update && !update.endsWith('completed'))
    return `${updateText(service)!.replace(/^./, (first) => first.toUpperCase())}.`;
  if (running > desired) return `Swarm is stopping ${plural(running - desired, 'task')}.`;
  const parts = [
    ...(starting > 0 ? [`${starting} starting`] : []),
    ...(pending.length > 0 ? [`${pending.length} pending`] : []),
  ];
  const missing = `${plural(desired - running, 'task')} ${mode === 'job' ? 'to go' : 'missing'}`;
  return parts.length > 0 ? `${missing}: ${parts.join(', ')}.` : `${missing}.`;
}
