/** The failed health checks of a real engine's containers. */
import { HEALTH_RETRIES, type AilingContainer, type ContainerSummary } from '../../api/index.ts';
import type { ObservedContainer } from '../../api/index.ts';

/** Docker 29 lists a container's streak, so that only a failing container needs to be inspected. */
type Listed = ContainerSummary & { readonly Health?: { readonly FailingStreak: number } };

interface Inspected {
  readonly State: { readonly Health?: { readonly FailingStreak: number } };
  readonly Config: { readonly Healthcheck?: { readonly Retries?: number } };
}

export async function ailingAmong(
  containers: readonly Listed[],
  get: (path: string) => Promise<Inspected | undefined>,
): Promise<AilingContainer[]> {
  const found = containers
    .filter(({ Status, Health }) => /health/.test(Status) && Health?.FailingStreak !== 0)
    .map(async ({ Id: id }) => {
      const inspected = await get(`/containers/${id}/json`);
      const count = inspected?.State.Health?.FailingStreak ?? 0;
      const of = inspected?.Config.Healthcheck?.Retries || HEALTH_RETRIES;
      return count > 0 ? [{ id, misses: { count: Math.min(count, of), of } }] : [];
    });
  return (await Promise.all(found)).flat();
}

const TURNED_UNHEALTHY = /(?<="Action":"health_status: unhealthy","Actor":\{"ID":")\w{1,64}/g;
const UNHEALTHY_MAX = 500;

/**
 * The tasks that Swarm ends as unhealthy. If the program then exits with code 0, a task's record says only that
 * it is complete. The engine's event arrives before that record, which a later poll might not.
 */
export class UnhealthyTasks {
  private ids: readonly string[] = [];

  /** Reads a part of the engine's event stream. Returns whether a container has turned unhealthy. */
  read(events: string): boolean {
    const found = events.match(TURNED_UNHEALTHY);
    if (found) this.ids = [...this.ids, ...found].slice(-UNHEALTHY_MAX);
    return found !== null;
  }

  mark(containers: readonly ObservedContainer[]): ObservedContainer[] {
    return containers.map((each) =>
      this.ids.includes(each.Id) && each.Labels['com.docker.swarm.task.id']
        ? { ...each, endedAs: 'unhealthy' }
        : each,
    );
  }
}
