/** The `/metrics` response, in the Prometheus text format. */
import type { ClassCpu } from '../../host/index.ts';
import type { Gateway } from '../online/gateway.ts';
import type { Options } from '../options.ts';
import type { Clusters } from './clusters.ts';

/** A metric. If it has labels, its value maps each set of labels to a number. */
type Row = readonly [name: string, type: string, help: string, value: number | Map<string, number>];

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

function onlineRows({ status, refusals, images: { counts } }: Gateway): Row[] {
  // These are validated host and repository names, so they need no escaping.
  const names = new Map(status.refused.map(({ name, count }) => [`{name="${name}"}`, count]));
  return [
    ['drydock_cache_bytes', 'gauge', 'Size of the image cache, in bytes', status.cacheBytes],
    [
      'drydock_cache_limit_bytes',
      'gauge',
      'Maximum size of the image cache',
      status.cacheLimitBytes,
    ],
    ['drydock_cache_hits_total', 'counter', 'Blobs served without a new download', counts.hits],
    [
      'drydock_cache_downloads_total',
      'counter',
      'Blobs and manifests downloaded',
      counts.downloads,
    ],
    [
      'drydock_cache_stale_tags_total',
      'counter',
      'Tags served after a failed check',
      counts.staleTags,
    ],
    [
      'drydock_upstream_failing',
      'gauge',
      '1 if the latest request to Docker Hub failed',
      Number(status.problem !== ''),
    ],
    ['drydock_refused_total', 'counter', 'Lookups, connections and pulls refused', refusals],
    ['drydock_refused_names', 'gauge', 'Refusals of the most recently refused names', names],
  ];
}

export function metricsOf(sessions: Clusters, options: Options): string {
  const { cpu, gateway } = sessions;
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
    ...(gateway ? onlineRows(gateway) : []),
  ];
  return rows
    .map(([name, type, help, value]) => {
      const samples = typeof value === 'number' ? [['', value] as const] : [...value];
      const lines = samples.map(([labels, number]) => `${name}${labels} ${number}\n`);
      return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join('')}`;
    })
    .join('');
}
