/** Error for a pattern with backreferences or lookarounds that would take too long to match. */
export class EndlessMatch extends RangeError {
  /** Description of the feature that is not simulated. */
  readonly what = 'a regular expression that needs this much backtracking';
  override readonly message = `not simulated: ${this.what}`;
}
