/** The reconciliation loop: Swarm compares the desired state with what is running, and acts on the difference. */
import { RefreshCw } from 'lucide-react';
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';
import type { ServiceModel } from '../swarm/model.ts';
import { Replicas } from '../swarm/Replicas.tsx';

export function Loop({ service }: { readonly service: ServiceModel }) {
  const { desired, running, mode, update } = service;
  const isUpdating = update === 'updating' || update === 'rollback_started';
  const isConverged =
    running === desired && !isUpdating && !update?.endsWith('paused') && service.stale === 0;
  return (
    <div className="loop" data-closed={isConverged}>
      <p>
        <strong>
          {mode === 'job'
            ? t`${desired} desired, ${running} completed`
            : t`${desired} desired, ${running} running`}
        </strong>
        <Replicas service={service} most={8} />
      </p>
      <p>
        <RefreshCw size={13} aria-hidden />
        <span>{nextStep(service)}</span>
      </p>
    </div>
  );
}

function nextStep(service: ServiceModel): string {
  const { desired, running, starting, pending, stale, update, mode } = service;
  const done = Math.min(service.current, desired);
  const extra = running - desired;
  const missing = desired - running;
  if (update === 'updating')
    return plural(
      desired,
      form`Swarm has updated ${done} of ${formatNumber(desired)} task.`,
      form`Swarm has updated ${done} of ${formatNumber(desired)} tasks.`,
    );
  if (update === 'paused')
    return plural(
      desired,
      form`The update is paused after ${done} of ${formatNumber(desired)} task.`,
      form`The update is paused after ${done} of ${formatNumber(desired)} tasks.`,
    );
  if (update === 'rollback_started')
    return plural(
      desired,
      form`Swarm is rolling back, and has ${done} of ${formatNumber(desired)} task on the earlier version.`,
      form`Swarm is rolling back, and has ${done} of ${formatNumber(desired)} tasks on the earlier version.`,
    );
  if (update === 'rollback_paused')
    return plural(
      desired,
      form`The rollback is paused after ${done} of ${formatNumber(desired)} task.`,
      form`The rollback is paused after ${done} of ${formatNumber(desired)} tasks.`,
    );
  if (running > desired)
    return plural(
      extra,
      form`Swarm is stopping ${formatNumber(extra)} task.`,
      form`Swarm is stopping ${formatNumber(extra)} tasks.`,
    );
  if (running < desired) {
    return mode === 'job'
      ? plural(
          missing,
          form`The job needs ${formatNumber(missing)} more task to complete.`,
          form`The job needs ${formatNumber(missing)} more tasks to complete.`,
        )
      : plural(
          missing,
          form`The service needs ${formatNumber(missing)} more task: ${starting} starting, ${pending.length} pending.`,
          form`The service needs ${formatNumber(missing)} more tasks: ${starting} starting, ${pending.length} pending.`,
        );
  }
  if (stale > 0)
    return plural(
      stale,
      form`Swarm can't reach ${formatNumber(stale)} more task that it wants to stop.`,
      form`Swarm can't reach ${formatNumber(stale)} more tasks that it wants to stop.`,
    );
  if (update === 'rollback_completed') return t`Converged. The last update was rolled back.`;
  return t`Converged. Swarm has nothing to do.`;
}
