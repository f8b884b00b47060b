/** Application of a jq filter to one input at a time, and printing of its results. */
import { sys, type Sys } from '../../../kernel';
import { Effort } from '../../effort';
import type { Context } from '../../tool';
import { values } from './evaluate';
import { JqError, toText, type Json, type Style } from './json';
import type { Scope } from './scope';
import { Outlet } from './stream';
import type { Filter } from './syntax';

/** CPU time to apply a filter once. */
const STEP_US = 5;
/** Approximate memory used by one result that is collected into an array. */
const RESULT_BYTES = 64;

export class Runner {
  /** The exit status of an error, and the one that `-e` gives for the last result. */
  readonly state = { status: 0, lastStatus: 4 };
  private readonly style: Style;
  private readonly effort = new Effort(() => this.scope.pace.gathered * RESULT_BYTES, STEP_US);

  constructor(
    private readonly tool: Context,
    private readonly settings: { readonly flags: ReadonlySet<string>; readonly indent: number },
    private readonly filter: Filter,
    private readonly scope: Scope,
  ) {
    const { flags, indent } = settings;
    const space = flags.has('tab') ? '\t' : ' '.repeat(indent);
    this.style = {
      indent: flags.has('c') || space === '' ? undefined : space,
      sorted: flags.has('S'),
    };
  }

  private *rest(): Sys<void> {
    const { pace } = this.scope;
    if (this.effort.step(pace.steps)) yield* this.effort.pay();
    pace.steps = 0;
  }

  *on(input: Json, where: () => string): Sys<void> {
    const { flags } = this.settings;
    try {
      const outlet = new Outlet(values(this.filter, this.scope, input));
      for (let found = outlet.next(); found; found = outlet.next()) {
        if (!('value' in found)) {
          yield* this.rest();
          continue;
        }
        const { value } = found;
        const raw = flags.has('r') || flags.has('j');
        let text = raw && typeof value === 'string' ? value : toText(value, this.style);
        if (flags.has('a'))
          text = text.replace(
            /[\u0080-\uffff]/g,
            (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`,
          );
        yield* this.tool.print(`${text}${flags.has('j') ? '' : '\n'}`);
        this.state.lastStatus = value === null || value === false ? 1 : 0;
        if (flags.has('unbuffered')) yield* this.tool.flush();
      }
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      yield* this.tool.flush();
      yield* sys.write(2, `jq: error (at ${where()}): ${error.message}\n`);
      this.state.status = 5;
    }
  }

  *failParsing(error: JqError): Sys<void> {
    yield* this.tool.flush();
    yield* sys.write(2, `parse error: ${error.message}\n`);
    this.state.status = 4;
  }

  /** Everything that `on` changes. */
  get states(): readonly object[] {
    return [this.state, this.effort.progress, this.scope.pace];
  }

  get exitStatus(): number {
    const { status, lastStatus } = this.state;
    return status === 0 && this.settings.flags.has('e') ? lastStatus : status;
  }
}
