/** A pattern that refers back, or looks around, and would take too long. */
export class EndlessMatch extends RangeError {
  /** What it is that is not simulated. */
  readonly what = 'a regular expression with that many ways to match';
  override readonly message = `not simulated: ${this.what}`;
}
