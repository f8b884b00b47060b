/**
 * dockerd and containerd in the process table of a machine, as systemd starts them. Who kills dockerd
 * stops the engine; systemd starts it again. Differs: a killed dockerd takes its containers along in good
 * order, and containerd alone cannot be missed.
 */
import { SECOND_US, type Wakeable } from '../../lib/base';
import { endBackground, startBackground, type ProxyProcesses } from '../../docker/engine';
import type { ProcessListener } from '../../linux/kernel';
import type { DockerService } from './docker-service';

/** RestartSec of docker.service. */
const RESTART_US = 2 * SECOND_US;

export class DaemonProcesses implements ProcessListener, ProxyProcesses, Wakeable {
  private dockerd: number | undefined;
  private containerd: number | undefined;

  constructor(private readonly service: DockerService) {}

  /** `args`: what stands behind dockerd on its command line. */
  start(args: readonly string[]): void {
    const { kernel } = this.service.system;
    this.containerd ??= startBackground(kernel, ['/usr/bin/containerd'], 1);
    this.dockerd = startBackground(kernel, ['/usr/sbin/dockerd', ...args], 1, this);
  }

  /** The daemon has ended by itself. */
  stop(): void {
    const { dockerd } = this;
    this.dockerd = undefined;
    endBackground(this.service.system.kernel, dockerd);
  }

  onExit(pid: number): void {
    if (pid !== this.dockerd) return;
    this.dockerd = undefined;
    this.service.stop();
    this.service.system.runtime.setTimer(RESTART_US, this, 'restart', undefined);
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
