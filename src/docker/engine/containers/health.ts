/** Health checks (moby `daemon/health.go`): periodic probes, their results, and the events. */
import { HEALTH_START_INTERVAL_NS } from '../../../api/versions/index.ts';
import { concatBytes, decodeUtf8, type Wakeable } from '../../../lib/base/index.ts';
import {
  HEALTH_RETRIES,
  recordEvidence,
  type ApiError,
  type HealthConfig,
  isApiError,
} from '../../../api/index.ts';
import { formatTime } from '../../../lib/go-compat/index.ts';
import type { EngineCore } from '../core.ts';
import type { Container } from './container.ts';
import { countBusyWorkers, ignoreLateProbe } from './evidence.ts';
import { Execs, type Exec, type ExecListener } from './exec.ts';
import { excusesProbe } from '../placeholders/containers.ts'; // deferred

/** Probe defaults, in ns (moby's `defaultProbeInterval` and `defaultProbeTimeout`). */
const INTERVAL_NS = 30e9;
const TIMEOUT_NS = 30e9;
/**
 * Number of probe results kept, and the maximum length of each one's output (`maxLogEntries`,
 * `maxOutputLen`).
 */
const LOG_MAX = 5;
const OUTPUT_MAX = 4096;

/** Listener for changes in a container's health status, which the Swarm task executor waits for. */
export interface HealthListener {
  healthChanged(container: Container): void;
}

/**
 * The parts of the engine that the health monitor needs. Implemented by `lifecycle.ts`, which starts and
 * stops containers along with their health checks.
 */
export interface MonitoredEngine {
  readonly core: EngineCore;
  readonly monitor: HealthMonitor;
}

export class HealthMonitor implements Wakeable, ExecListener {
  readonly lifecycle: MonitoredEngine;
  private readonly execs: Execs;
  listener: HealthListener | undefined;

  constructor(lifecycle: MonitoredEngine, execs: Execs) {
    this.lifecycle = lifecycle;
    this.execs = execs;
  }

  /** Called when a probe is due or has timed out. */
  wake(tag: string, data: unknown): void {
    if (tag === 'probe') this.probe(data as Container);
    else this.timeOut(data as Exec);
  }

  plan(container: Container): void {
    const { runtime } = this.lifecycle.core;
    const intervalUs = this.intervalNs(container) / 1000;
    container.healthTimer = runtime.setTimer(intervalUs, this, 'probe', container);
  }

  /**
   * The time between probes. During the health check's start period, newer Docker releases use `StartInterval`
   * instead of `Interval` until the container's status is no longer "starting".
   */
  private intervalNs({ health, healthCheck, running }: Container): number {
    const { core } = this.lifecycle;
    const usual = core.inRelease(HEALTH_START_INTERVAL_NS);
    const startedAt = running?.startedAt ?? core.runtime.now;
    const leftNs = (healthCheck?.StartPeriod ?? 0) - (core.runtime.now - startedAt) * 1000;
    if (usual !== undefined && leftNs > 0 && health?.Status === 'starting')
      return Math.min(healthCheck?.StartInterval || usual, leftNs);
    return healthCheck?.Interval || INTERVAL_NS;
  }

  private probe(container: Container): void {
    const check = container.healthCheck;
    if (!check || !container.isRunning || container.paused) return;
    const exec = this.execs.create(container, {
      user: '',
      privileged: false,
      tty: false,
      stdin: false,
      stdout: true,
      stderr: true,
      detachKeys: '',
      env: [],
      workingDir: '',
      command: probeCommand(check),
    });
    if (isApiError(exec)) return;
    exec.captured = [];
    exec.listener = this;
    const { core } = this.lifecycle;
    // A probe is background work. Only the first verdict belongs to the command that started the container.
    if (container.health?.Status === 'starting') exec.cause = core.runtime.cause;
    core.runtime.cause = 0;
    this.execs.start(exec);
    const timeoutUs = (check.Timeout || TIMEOUT_NS) / 1000;
    core.runtime.setTimer(timeoutUs, this, 'timeout', exec);
    exec.container.probeStartedAt = core.unixUs;
  }

  execStarted(exec: Exec, error: ApiError | undefined): void {
    if (error) this.result(exec, -1, error.message);
    else ignoreLateProbe(this.lifecycle.core, exec.container, exec.pid);
  }

  execEnded(exec: Exec): void {
    const text = decodeUtf8(concatBytes(exec.captured ?? [])).slice(0, OUTPUT_MAX);
    this.result(exec, exec.exitCode ?? 0, text);
  }

  private timeOut(exec: Exec): void {
    if (!exec.running) return;
    const { core } = this.lifecycle;
    exec.listener = undefined;
    core.kernel.signal(exec.pid, 'KILL');
    const us = (exec.container.healthCheck?.Timeout || TIMEOUT_NS) / 1000;
    this.result(exec, -1, `Health check exceeded timeout (${us / 1_000_000}s)`, true);
  }

  private result(exec: Exec, exitCode: number, output: string, timedOut = false): void {
    const { container } = exec;
    const { core } = this.lifecycle;
    container.execs.delete(exec.id);
    const { health } = container;
    const check = container.healthCheck;
    if (!health || !check || !container.isRunning) return;
    if (exitCode !== 0 && !timedOut && excusesProbe(core, exec, output))
      return this.result(exec, 0, `placeholder: ignored this result: ${output}`);
    core.runtime.cause = exec.cause;
    health.Log.push({
      Start: formatTime(container.probeStartedAt),
      End: formatTime(core.unixUs),
      ExitCode: exitCode,
      Output: output,
    });
    if (health.Log.length > LOG_MAX) health.Log.shift();
    const before = health.Status;
    if (exitCode === 0) {
      health.FailingStreak = 0;
      health.Status = 'healthy';
    } else {
      const witness = { container: container.id, session: exec.pid };
      const busyWorkers = countBusyWorkers(container);
      recordEvidence(
        core.runtime,
        { kind: 'probe-failed', isTimeout: timedOut, busyWorkers },
        witness,
      );
      container.running!.cgroup.meter?.listener.noteWait();
      const graceUs = (check.StartPeriod ?? 0) / 1000;
      const sinceStart = core.runtime.now - container.running!.startedAt;
      if (!(before === 'starting' && sinceStart < graceUs)) {
        health.FailingStreak++;
        if (health.FailingStreak >= (check.Retries || HEALTH_RETRIES)) health.Status = 'unhealthy';
      }
      if (health.Status !== before) {
        const seconds = Math.round(sinceStart / 1_000_000);
        recordEvidence(
          core.runtime,
          { kind: 'turned-unhealthy', wasStarting: before === 'starting', seconds },
          witness,
        );
      }
    }
    if (health.Status !== before) {
      core.containerEvent(container, `health_status: ${health.Status}`);
      this.listener?.healthChanged(container);
    }
    this.plan(container);
  }
}

function probeCommand(check: HealthConfig): string[] {
  const [kind, ...rest] = check.Test ?? [];
  if (kind === 'CMD-SHELL') return ['/bin/sh', '-c', rest[0] ?? ''];
  return rest;
}

/** Starts health monitoring when the container starts or is unpaused. */
export function setHealthMonitor(lifecycle: MonitoredEngine, container: Container): void {
  if (!container.healthCheck) return;
  container.health ??= { Status: 'starting', FailingStreak: 0, Log: [] };
  if (!container.paused && container.running?.startedAt === lifecycle.core.runtime.now)
    container.health = { Status: 'starting', FailingStreak: 0, Log: [] };
  lifecycle.monitor.plan(container);
}

export function stopHealthMonitor(lifecycle: MonitoredEngine, container: Container): void {
  lifecycle.core.runtime.cancelTimer(container.healthTimer);
  container.healthTimer = undefined;
}
