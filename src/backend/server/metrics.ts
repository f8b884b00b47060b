/** The `/metrics` response, in the Prometheus text format. */
import type { Options } from '../options';
import type { Clusters } from './clusters';

export function metricsOf(sessions: Clusters, options: Options): string {
  const rows: readonly (readonly [string, string, string, number])[] = [
    ['drydock_sessions', 'gauge', 'Number of running clusters', sessions.open.size],
    ['drydock_sessions_limit', 'gauge', 'Maximum number of running clusters', options.sessions],
    [
      'drydock_sessions_waiting',
      'gauge',
      'Number of users waiting for a cluster',
      sessions.waiting,
    ],
    [
      'drydock_sessions_started_total',
      'counter',
      'Number of clusters started since the server started',
      sessions.started,
    ],
    [
      'drydock_memory_bytes',
      'gauge',
      'Memory used by all clusters, in bytes',
      sessions.memoryBytes(),
    ],
  ];
  return rows
    .map(([name, type, help, value]) =>
      [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, `${name} ${value}`, ''].join('\n'),
    )
    .join('');
}
