/** The load average: the number of runnable processes, decayed over 1, 5 and 15 minutes. */

/** The sampling interval, and the three averages' decay factors in units of 1/2048 (linux/sched/loadavg.h). */
const SAMPLE_US = 5_000_000;
const FIXED = 2048;
const DECAY: readonly number[] = [1884, 2014, 2037];
/** Maximum number of samples to process after a long idle period. By then, the load has decayed to zero anyway. */
const SAMPLES_MAX = 2000;

export class LoadAverage {
  private sampledAt = 0;
  private busyUs = 0;
  private readonly load: number[] = [0, 0, 0];

  /** Records time in which a process ran or waited for a CPU. */
  add(now: number, costUs: number): void {
    if (now >= this.sampledAt + SAMPLE_US) this.sample(now);
    this.busyUs += costUs;
  }

  private sample(now: number): void {
    const samples = Math.floor((now - this.sampledAt) / SAMPLE_US);
    let active = this.busyUs / SAMPLE_US;
    for (let i = 0; i < Math.min(samples, SAMPLES_MAX); i++) {
      for (let k = 0; k < DECAY.length; k++) {
        const factor = DECAY[k]! / FIXED;
        this.load[k] = this.load[k]! * factor + active * (1 - factor);
      }
      active = 0;
    }
    this.sampledAt += samples * SAMPLE_US;
    this.busyUs = 0;
  }

  /** Formats the three load averages as in /proc/loadavg, such as "0.00 0.01 0.05". */
  text(now: number): string {
    if (now >= this.sampledAt + SAMPLE_US) this.sample(now);
    return this.load.map((value) => value.toFixed(2)).join(' ');
  }
}
