/** The load of a node's containers, derived from their cgroups' meters and limits. Reading it changes nothing. */
import { LOAD_SECONDS, isOverloaded, recordEvidence } from '../../../api/index.ts';
import type { ContainerLoad, LoadLimit, LoadScreen, RequestLoad } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import {
  CPU_PERIOD_US,
  countCpus,
  type Cgroup,
  type MeteredSecond,
} from '../../../linux/kernel/index.ts';
import type { EngineCore } from '../core.ts';

/** A limit counts as reached from this fraction on. */
const FULL = 0.93;
/** A container waits for a CPU if it does so for this part of a second. */
const STALLED = 0.15;
/** A container without requests that uses less than this is idle. */
const IDLE_CPUS = 0.02;
/** A queue is at least two requests, and as many as the server finishes in this time. */
const QUEUE_SECONDS = 0.25;

const RECORD_EVERY_US = 5 * SECOND_US;

type Seconds = readonly MeteredSecond[];

const perSecond = (seconds: Seconds, field: keyof MeteredSecond) =>
  seconds.reduce((sum, second) => sum + second[field], 0) / seconds.length;
const cpusOf = (seconds: Seconds) => perSecond(seconds, 'cpuUs') / SECOND_US;
const stalledOf = (seconds: Seconds) => perSecond(seconds, 'stalledUs') / SECOND_US;
const rounded = (value: number) => Math.round(100 * value) / 100;

const quotaOf = ({ limits: { cpuQuotaUs, cpuPeriodUs = CPU_PERIOD_US } }: Cgroup) =>
  cpuQuotaUs ? cpuQuotaUs / cpuPeriodUs : Infinity;
const cpusetSize = ({ cpuMask }: Cgroup) =>
  cpuMask === undefined ? undefined : countCpus(cpuMask);

export function loadOf({ disk, kernel, runtime: { now } }: EngineCore): LoadScreen {
  const active = [...disk.containers.values()].flatMap(({ id, running }) => {
    const meter = running?.cgroup.meter;
    if (!meter || meter.isIdle(now)) return [];
    const history = meter.read(now);
    return [{ id, cgroup: running.cgroup, history, recent: history.slice(-LOAD_SECONDS) }];
  });
  const busy = active.filter(({ recent }) => cpusOf(recent) >= STALLED);
  const node = {
    cpus: kernel.cpus,
    mostShares: Math.max(0, ...busy.map(({ cgroup }) => cgroup.cpuShares)),
  };
  const loads = active.flatMap(({ id, cgroup, history, recent }) => {
    const cpus = cpusOf(recent);
    const quota = quotaOf(cgroup);
    const limit = limitOf(cgroup, recent, node);
    const requests = requestsOf(cgroup, recent);
    if (!limit && !requests && cpus < IDLE_CPUS) return [];
    const isShort = limit && history.every((second) => limitOf(cgroup, [second], node));
    // A program that has never used a second CPU may be unable to.
    const usable = cpus * FULL > 1 ? (cpusetSize(cgroup) ?? node.cpus) : 1;
    const fraction = Math.max(cpus / quota, (cpus + stalledOf(recent)) / usable);
    const load: ContainerLoad = {
      cpus: rounded(cpus),
      busy: fraction >= FULL && limit ? 1 : rounded(Math.min(1, fraction)),
      ...(quota < Infinity && { quotaCpus: quota }),
      ...(limit && { limit }),
      ...(isShort && { isShortOfCpu: true }),
      ...(requests && { requests }),
    };
    return [[id, load] as const];
  });
  const containers = Object.fromEntries(loads);
  return loads.length > 0 ? { containers, second: Math.floor(now / SECOND_US) } : { containers };
}

/** Keeps the node's load as evidence while a container is overloaded, so that it can be explained later. */
export class OverloadRecorder {
  private readonly core: EngineCore;
  private readonly container: string;
  private nextAt = 0;

  constructor(core: EngineCore, container: string) {
    this.core = core;
    this.container = container;
  }

  noteWait(): void {
    const { core, container } = this;
    const { now } = core.runtime;
    if (now < this.nextAt) return;
    const all = Object.entries(loadOf(core).containers);
    const own = all.find(([id, load]) => id === container && isOverloaded(load));
    this.nextAt = now + (own?.[1].limit ? RECORD_EVERY_US : SECOND_US);
    if (!own) return;
    const busiest = all.sort(([, a], [, b]) => b.cpus - a.cpus).slice(0, 2);
    const loads = Object.fromEntries([own, ...busiest]);
    recordEvidence(core.runtime, { kind: 'overloaded', loads }, { container });
  }
}

function limitOf(
  cgroup: Cgroup,
  seconds: Seconds,
  node: { readonly cpus: number; readonly mostShares: number },
): LoadLimit | undefined {
  const cpus = cpusOf(seconds);
  if (cpus >= FULL * quotaOf(cgroup)) return 'quota';
  const allowed = cpusetSize(cgroup) ?? node.cpus;
  const stalled = stalledOf(seconds);
  // A container that is idle part of the time gets all that it needs, only later.
  if (cpus + stalled < FULL) return undefined;
  if (stalled < STALLED && cpus < FULL * allowed)
    return cpus >= FULL && cpus * FULL <= 1 ? 'thread' : undefined;
  if (cgroup.cpuShares < node.mostShares && cpus < FULL * allowed) return 'weight';
  return allowed < node.cpus ? 'cpuset' : 'node';
}

function requestsOf({ meter }: Cgroup, seconds: Seconds): RequestLoad | undefined {
  const { waiting, abandoned } = meter!;
  const arriving = perSecond(seconds, 'arrived');
  const answered = perSecond(seconds, 'answered');
  const wasted = perSecond(seconds, 'wasted');
  if (waiting + arriving + answered + wasted === 0) return undefined;
  const least = Math.min(waiting, ...seconds.map(({ leastWaiting }) => leastWaiting));
  const isBehind = least >= Math.max(2, QUEUE_SECONDS * (answered + wasted));
  return { arriving, answered, wasted, waiting, abandoned, isBehind };
}
