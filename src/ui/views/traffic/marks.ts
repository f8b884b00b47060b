/** Marks on the request strip for a failed update, which may have cost no request. */
import { t } from '../../../i18n/index.ts';
import type { ClusterState } from '../../state/cluster-store.ts';
import { isAborted } from '../swarm/model.ts';

export interface UpdateMark {
  /** The second in which the update's first task failed. */
  readonly second: number;
  readonly text: string;
}

export function updateMark(
  { model, xray }: Pick<ClusterState, 'model' | 'xray'>,
  port: number,
): UpdateMark | undefined {
  const update = model.services.find(({ ports }) => ports.includes(port))?.update;
  if (!isAborted(update) || !update.failed[0]) return undefined;
  const { id, name, believed } = update.failed[0];
  const event = xray.find(
    ({ record }) => record.kind === 'task' && record.task === id && record.state === believed,
  );
  if (!event) return undefined;
  const text =
    update.state === 'paused' ? t`${name} failed: update paused` : t`${name} failed: rollback`;
  return { second: Math.floor(event.at / 1e6), text };
}
