/** A limit on how often something may happen within a sliding window. */
export class Rate {
  private times: number[] = [];

  constructor(
    private readonly max: number,
    private readonly windowMs: number,
  ) {}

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
