/** Errors that the language itself raises: our code throws these, the machine makes objects of them. */
export type ErrorName =
  | 'Error'
  | 'TypeError'
  | 'RangeError'
  | 'SyntaxError'
  | 'ReferenceError'
  | 'URIError'
  | 'EvalError';

export class Fault extends Error {
  readonly type: ErrorName;
  readonly code: string | undefined;
  /** More properties, which stand before `code`. */
  readonly more: Readonly<Record<string, string | number>>;
  /** Lines of Node itself at the top of its trace. */
  public above: readonly string[];
  /** The line of Node's text that is shown when nobody catches it. */
  public arrow: string;

  constructor(
    type: ErrorName,
    message: string,
    code?: string,
    more: Readonly<Record<string, string | number>> = {},
    above: readonly string[] = [],
    arrow = '',
  ) {
    super(message);
    this.type = type;
    this.code = code;
    this.more = more;
    this.above = above;
    this.arrow = arrow;
  }

  /** Node's own errors show their code with their name: "TypeError [ERR_INVALID_ARG_TYPE]". */
  get isCoded(): boolean {
    return this.code?.startsWith('ERR_') ?? false;
  }
}

export function fail(type: ErrorName, message: string): never {
  throw new Fault(type, message);
}

/** Too many calls, or things within things. */
export const tooDeep = (): Fault => new Fault('RangeError', 'Maximum call stack size exceeded');

/** Ends the program: something of the real Node that we do not have. */
export class NotSimulated extends Error {}
/** The same for a module or class that exists only so that programs can look at it. */
export class AbsentName extends NotSimulated {}
