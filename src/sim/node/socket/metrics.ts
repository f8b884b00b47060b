/**
 * The Prometheus metrics that dockerd serves at `metrics-addr` (moby `daemon/metrics.go`). Differs: no
 * metrics for durations, builds or the process itself.
 */
import type { ApiCall } from '../../../api/index.ts';
import type { Engine } from '../../../docker/engine/index.ts';
import type { ApiHandler } from './listeners.ts';

type Metric = readonly [name: string, help: string, values: Readonly<Record<string, number>>];

/** The labels of `engine_daemon_engine_info`, with their field names in `GET /info`. */
const LABELS = {
  architecture: 'Architecture',
  daemon_id: 'ID',
  graphdriver: 'Driver',
  kernel: 'KernelVersion',
  os: 'OperatingSystem',
  os_type: 'OSType',
  version: 'ServerVersion',
} as const;

export class Metrics implements ApiHandler {
  readonly engineVersion: string;
  private readonly engine: Engine;

  constructor(engineVersion: string, engine: Engine) {
    this.engineVersion = engineVersion;
    this.engine = engine;
  }

  handle(call: ApiCall): void {
    const isThere = call.target.replace(/\?.*/, '') === '/metrics';
    const type = `text/plain; ${isThere ? 'version=0.0.4; ' : ''}charset=utf-8`;
    call.beginRaw(isThere ? 200 : 404, {
      'Content-Type': type,
      ...(isThere ? {} : { 'X-Content-Type-Options': 'nosniff' }),
    });
    call.write(isThere ? this.text() : '404 page not found\n');
    call.end();
  }

  private text(): string {
    const { info, containers } = this.engine.observe();
    const states = (...names: readonly string[]) =>
      containers.filter(({ State }) => names.includes(State)).length;
    const paused = states('paused');
    const running = states('running', 'restarting');
    const told = info as unknown as Readonly<Record<string, unknown>>;
    const labels = Object.entries(LABELS).map(
      ([label, name]) => `${label}=${JSON.stringify(told[name] ?? '')}`,
    );
    const metrics: readonly Metric[] = [
      [
        'engine_daemon_container_states_containers',
        'The count of containers in various states',
        {
          '{state="paused"}': paused,
          '{state="running"}': running,
          '{state="stopped"}': containers.length - paused - running,
        },
      ],
      [
        'engine_daemon_engine_cpus_cpus',
        'The number of cpus that the host system of the engine has',
        { '': info.NCPU },
      ],
      [
        'engine_daemon_engine_info',
        'The information related to the engine and the OS it is running on',
        { [`{${labels.join(',')}}`]: 1 },
      ],
      [
        'engine_daemon_engine_memory_bytes',
        'The number of bytes of memory that the host system of the engine has',
        { '': info.MemTotal },
      ],
    ];
    return metrics
      .flatMap(([name, help, values]) => [
        `# HELP ${name} ${help}\n# TYPE ${name} gauge\n`,
        ...Object.entries(values).map(([label, value]) => `${name}${label} ${numberText(value)}\n`),
      ])
      .join('');
  }
}

/** Formats large numbers like Go's `%g`: 2.5276125184e+10. */
function numberText(value: number): string {
  if (value < 1e6) return String(value);
  return value.toExponential().replace(/e\+(\d)$/, 'e+0$1');
}
