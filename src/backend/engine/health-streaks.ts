/** The failed health checks of a real engine's containers. */
import { HEALTH_RETRIES, type AilingContainer, type ContainerSummary } from '../../api';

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
