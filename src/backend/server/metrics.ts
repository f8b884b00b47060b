/** The `/metrics` response, in the Prometheus text format. */
import type { ClassCpu } from '../../host';
import type { Options } from '../options';
import type { Clusters } from './clusters';

type Row = readonly [name: string, type: string, help: string, value: number];

const OVERLOADED =
  '1 if the CPU is overloaded or users are waiting for it. Add cores, teach with the simulator, or use ' +
  '--driver swarm (warning: root on a node can then take over its Docker host)';

function cpuRows({ cores, pressure, isOverloaded }: ClassCpu): Row[] {
  return [
    ['drydock_cpu_cores', 'gauge', 'Number of CPU cores', cores],
    [
      'drydock_cpu_pressure_ratio',
      'gauge',
      'Share of time in which processes waited for a core',
      Number(pressure.toFixed(4)),
    ],
    ['drydock_cpu_overloaded', 'gauge', OVERLOADED, Number(isOverloaded)],
  ];
}

export function metricsOf(sessions: Clusters, options: Options): string {
  const { cpu } = sessions;
  const rows: readonly Row[] = [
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
    ...(cpu ? cpuRows(cpu) : []),
  ];
  return rows
    .map(([name, type, help, value]) =>
      [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, `${name} ${value}`, ''].join('\n'),
    )
    .join('');
}
