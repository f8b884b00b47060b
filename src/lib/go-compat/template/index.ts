/**
 * Go's text/template with the Docker CLI's functions, as used by `--format` and `inspect -f`. `new
 * Template(text)` parses and `run` executes; both throw a TemplateError with Go's message.
 */
import { execute } from './exec.ts';
import { FUNCTION_NAMES, FUNCTIONS, HEADER_FUNCTIONS, type TemplateFunction } from './functions.ts';
import { TemplateError, parseTree, type ParsedTemplate } from './parser.ts';

export { joinElements } from './functions.ts';
export { sprintf } from './printf.ts';
export {
  GoDuration,
  GoFileMode,
  KEY_TYPE,
  NIL_LIST,
  NIL_MAP,
  GoTime,
  NO_FIELD,
  goTimeText,
  isGoObject,
  isMap,
  sortedKeys,
  type GoObject,
} from './values.ts';
export { FunctionError } from './functions.ts';
export { TemplateError };
export type TemplateFunctions = Readonly<Record<string, TemplateFunction>>;

/** A parsed template. */
export class Template {
  private readonly own: TemplateFunctions;
  private readonly parsed: ParsedTemplate;

  /** Parses a template. `name` appears in error messages, and `own` has functions to add to the default set. */
  constructor(text: string, name = '', own: TemplateFunctions = {}) {
    this.own = own;
    this.parsed = parseTree(text, new Set([...FUNCTION_NAMES, ...Object.keys(own)]), name);
  }

  /**
   * Renders the template. `missingKeyIsError` makes a missing map key an error, as it is when `docker inspect`
   * applies a template to raw JSON instead of a Go struct.
   */
  run(data: unknown, missingKeyIsError = false): string {
    const functions = new Map([...FUNCTIONS, ...Object.entries(this.own)]);
    return execute(this.parsed, data, { functions, missingKeyIsError });
  }

  /** Renders a table's header line. In a header, template functions return the column titles unchanged. */
  runHeader(data: unknown): string {
    return execute(this.parsed, data, { functions: HEADER_FUNCTIONS, missingKeyIsError: false });
  }
}
