/** The error for a violated cluster property. It ends the fuzz run for the current seed. */
export class Violation extends Error {
  /** The name of the violated property, such as "election safety" or "lost write". */
  readonly property: string;
  readonly detail: string;
  override readonly name = 'Violation';
  constructor(property: string, detail: string) {
    super(`${property}: ${detail}`);
    this.property = property;
    this.detail = detail;
  }
}
