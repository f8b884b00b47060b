/**
 * dockerd and containerd in a node's process table, as systemd starts them. Killing dockerd stops the engine,
 * and systemd restarts it. Differs: a killed dockerd stops its containers gracefully, and losing containerd
 * alone has no effect.
 */
import { SECOND_US, type TimerHandle, type Wakeable } from '../../lib/base/index.ts';
import { endBackground, startBackground, type ProxyProcesses } from '../../docker/engine/index.ts';
import type { ProcessListener } from '../../linux/kernel/index.ts';
import type { DockerService } from './docker-service.ts';

/** The delay before systemd restarts dockerd (`RestartSec` in docker.service). */
const RESTART_US = 2 * SECOND_US;
/** `StartLimitBurst` and `StartLimitInterval` in docker.service. */
const STARTS_MAX = 3;
const STARTS_US = 60 * SECOND_US;

export class DaemonProcesses implements ProcessListener, ProxyProcesses, Wakeable {
  private readonly service: DockerService;
  dockerd: number | undefined;
  private containerd: number | undefined;
  private restart: TimerHandle | undefined;
  private crashes: readonly number[] = [];

  constructor(service: DockerService) {
    this.service = service;
  }

  /** `args` are dockerd's command-line arguments. */
  start(args: readonly string[]): void {
    const { kernel } = this.service.system;
    this.containerd ??= startBackground(kernel, ['/usr/bin/containerd'], 1);
    this.dockerd = startBackground(kernel, ['/usr/sbin/dockerd', ...args], 1, this);
    this.service.system.journal.pid = this.dockerd;
  }

  /** Called when the daemon has exited on its own. */
  stop(): void {
    const { dockerd } = this;
    this.dockerd = undefined;
    endBackground(this.service.system.kernel, dockerd);
  }

  onExit(pid: number): void {
    if (pid !== this.dockerd) return;
    this.dockerd = undefined;
    this.service.stop(true);
    this.restart = this.service.system.runtime.setTimer(RESTART_US, this, 'restart');
  }

  restartAfterCrash(): void {
    const { runtime } = this.service.system;
    this.crashes = [...this.crashes, runtime.now].filter((at) => runtime.now - at < STARTS_US);
    if (this.crashes.length >= STARTS_MAX) this.service.giveUp();
    else this.restart = runtime.setTimer(RESTART_US, this, 'restart');
  }

  cancelRestart(): void {
    this.service.system.runtime.cancelTimer(this.restart);
  }

  wake(): void {
    this.service.startUnit();
  }

  startProxy(argv: readonly string[]): number {
    return startBackground(this.service.system.kernel, argv, this.dockerd);
  }

  endProxy(pid: number): void {
    endBackground(this.service.system.kernel, pid);
  }
}
