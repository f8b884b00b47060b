/** What ends a program, and no `rescue` can catch. */

export class NotSimulated extends Error {
  /** The line of the program that has come upon it: `app.rb:3`. */
  place: string | undefined;
}

/** The text is no Ruby, or none that this parser knows. */
export class BadSyntax extends Error {
  readonly line: number;
  readonly found: string;

  constructor(line: number, found: string) {
    super(`syntax error, unexpected ${found}`);
    this.line = line;
    this.found = found;
  }
}
