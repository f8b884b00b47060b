/** Error for a pattern with backreferences or lookarounds that would take too long to match. */
export class EndlessMatch extends RangeError {
  /** The text that follows "not simulated: " in the error message. */
  readonly what = 'a regular expression that needs this much backtracking';
  override readonly message = `not simulated: ${this.what}`;
}
