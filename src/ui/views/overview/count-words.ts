/** The words for the tasks that a service's count of running replicas leaves out. */
import { form, plural, t } from '../../../i18n/index.ts';
import type { ServiceModel } from '../swarm/model.ts';

export function strayText({ stale, frozen }: ServiceModel): string {
  const running = stale - frozen;
  if (running > 0)
    return plural(
      running,
      form`${running} more still running`,
      form`${running} more still running`,
    );
  return frozen > 0
    ? plural(frozen, form`${frozen} more is frozen`, form`${frozen} more are frozen`)
    : '';
}

/** Empty unless `docker service ls` counts more than the picture does. */
export const listedText = ({ mode, listedRunning, running, desired }: ServiceModel): string =>
  mode !== 'job' && listedRunning > running
    ? t`docker service ls shows ${listedRunning}/${desired}. It counts a task until its node reports that it has stopped.`
    : '';
