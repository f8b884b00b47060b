/** A limit on how often something may happen within a sliding window. */
export class Rate {
  private readonly max: number;
  private readonly windowMs: number;
  private times: number[] = [];

  constructor(max: number, windowMs: number) {
    this.max = max;
    this.windowMs = windowMs;
  }

  get count(): number {
    const oldest = performance.now() - this.windowMs;
    this.times = this.times.filter((time) => time > oldest);
    return this.times.length;
  }

  get isReached(): boolean {
    return this.count >= this.max;
  }

  add(): void {
    this.times.push(performance.now());
  }
}
