/** Changes to a node's clock: the `chaos skew` fault, setting the time by hand, and NTP. */
import { SECOND_US, type Wakeable } from '../../lib/base/index.ts';
import type { ClockRequest, ClockState, Kernel } from '../../linux/kernel/index.ts';
import type { Disk } from './disk.ts';
import type { Outbox } from './outbox.ts';

/** systemd-timesyncd's shortest poll interval. */
const POLL_US = 32 * SECOND_US;

export class HostClock implements Wakeable {
  private readonly kernel: Kernel;
  private readonly disk: Disk;
  private readonly outbox: Outbox;

  constructor(kernel: Kernel, disk: Disk, outbox: Outbox) {
    this.kernel = kernel;
    this.disk = disk;
    this.outbox = outbox;
    this.skew(disk.skewUs);
  }

  skew(us: number): void {
    this.kernel.wallClock.skewUs = this.disk.skewUs = us;
    if (us !== 0 && this.disk.isNtpEnabled) this.kernel.runtime.setTimer(POLL_US, this, 'poll');
  }

  request({ stepUs, ntp }: ClockRequest): ClockState {
    const { disk } = this;
    disk.isNtpEnabled = ntp ?? disk.isNtpEnabled;
    if (ntp) this.set(0);
    else if (stepUs !== undefined) this.set(Math.ceil((disk.skewUs + stepUs) / SECOND_US) || 0);
    return { skewUs: disk.skewUs, ntp: disk.isNtpEnabled };
  }

  wake(): void {
    if (this.disk.isNtpEnabled) this.set(0);
  }

  private set(seconds: number): void {
    if (seconds * SECOND_US === this.disk.skewUs) return;
    this.skew(seconds * SECOND_US);
    // Report the new offset as a `chaos skew` command, so that the simulation loop lists it among the faults and
    // applies it again after a reboot.
    this.outbox.put({
      kind: 'chaos',
      chaos: -1,
      line: `skew ${this.disk.config.name} ${seconds}s`,
    });
  }
}
