/** A node's running timers, for the picture. Reading them changes nothing. */
import { HEALTH_RETRIES } from '../../api/index.ts';
import type { AilingContainer, NodeDeadline, TimersScreen } from '../../api/index.ts';
import type { System } from './system.ts';

type Daemon = NonNullable<System['daemon']>;

export function timersOf({ runtime, stack }: System, daemon: Daemon): TimersScreen {
  const deadlines = [...(runtime.deadlines() as NodeDeadline[]), ...suspicionsOf(daemon)];
  return { deadlines, ailing: ailingOf(daemon), calls: stack.connections.calls.report() };
}

function suspicionsOf({ gossip }: Daemon): NodeDeadline[] {
  const memberlist = gossip.tables?.memberlist;
  return Array.from(memberlist?.suspicions.all() ?? [], ([name, { startedAt, endsAt }]) => {
    const about = memberlist!.members.get(name)?.address ?? '';
    return { kind: 'suspicion', about, startedAt, endsAt };
  });
}

function ailingOf({ engine }: Daemon): AilingContainer[] {
  const hung = engine.hungContainers();
  const ailing: AilingContainer[] = [];
  for (const container of engine.core.disk.containers.values()) {
    const { id, name, health, healthCheck } = container;
    const isHung = hung?.includes(name);
    const count = health?.FailingStreak ?? 0;
    if (!container.isRunning || (!isHung && count === 0)) continue;
    const of = healthCheck?.Retries || HEALTH_RETRIES;
    const misses = { count: Math.min(count, of), of };
    ailing.push({ id, ...(isHung && { isHung }), ...(healthCheck && { misses }) });
  }
  return ailing;
}
