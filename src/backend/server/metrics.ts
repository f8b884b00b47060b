/** The `/metrics` response, in the Prometheus text format. */
import type { Options } from '../options';
import type { Clusters } from './clusters';

export function metricsOf(sessions: Clusters, options: Options): string {
  const rows: readonly (readonly [string, string, string, number])[] = [
    ['drydock_sessions', 'gauge', 'Clusters that are open', sessions.open.size],
    ['drydock_sessions_limit', 'gauge', 'Clusters that may be open', options.sessions],
    ['drydock_sessions_waiting', 'gauge', 'Members in line', sessions.waiting],
    ['drydock_sessions_started_total', 'counter', 'Clusters since the start', sessions.started],
    ['drydock_memory_bytes', 'gauge', 'Memory of all clusters', sessions.memoryBytes()],
  ];
  return rows
    .map(([name, type, help, value]) =>
      [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, `${name} ${value}`, ''].join('\n'),
    )
    .join('');
}
