/** Application of a jq filter to one input at a time, and printing of its results. */
import { sys, type Sys } from '../../../kernel/index.ts';
import { Effort } from '../../effort.ts';
import { SHORT_BYTES } from '../../stream.ts';
import type { Context } from '../../tool.ts';
import { values } from './evaluate.ts';
import { Inputs } from './inputs.ts';
import { JqError, toText, type Json, type Style } from './json.ts';
import type { Scope } from './scope.ts';
import { InputRequest, Outlet, Wait, type InputLoop } from './stream.ts';
import type { Filter } from './syntax.ts';

/** CPU time to apply a filter once. */
const STEP_US = 5;
/** Approximate memory used by one result that is collected into an array. */
const RESULT_BYTES = 64;

export class Runner {
  private readonly tool: Context;
  private readonly settings: { readonly flags: ReadonlySet<string>; readonly indent: number };
  private readonly filter: Filter;
  private readonly scope: Scope;
  /** The exit status of an error, the one that `-e` gives, and the bytes read by the last `turn`. */
  private readonly state = { status: 0, lastStatus: 4, savedBytes: 0 };
  private readonly style: Style;
  private readonly inputs: Inputs;
  private readonly effort: Effort;

  constructor(
    tool: Context,
    settings: { readonly flags: ReadonlySet<string>; readonly indent: number },
    filter: Filter,
    scope: Scope,
    paths: readonly string[],
    isTerminal: boolean,
  ) {
    this.tool = tool;
    this.settings = settings;
    this.filter = filter;
    this.scope = scope;
    const { flags, indent } = settings;
    const heldBytes = () => scope.pace.gathered * RESULT_BYTES;
    this.effort = new Effort(heldBytes, STEP_US);
    this.inputs = new Inputs(tool, flags, paths, isTerminal, heldBytes);
    const space = flags.has('tab') ? '\t' : ' '.repeat(indent);
    this.style = {
      indent: flags.has('c') || space === '' ? undefined : space,
      sorted: flags.has('S'),
    };
  }

  /** Filters the inputs, and returns the exit status. */
  *run(): Sys<number> {
    const { flags } = this.settings;
    const { state } = this;
    if (flags.has('n')) yield* this.apply(null);
    else yield* this.applyToAll();
    if (state.status === 0 && this.inputs.state.isFileMissing) return 2;
    return state.status === 0 && flags.has('e') ? state.lastStatus : state.status;
  }

  private *applyToAll(): Sys<void> {
    const loop = {};
    for (let input; (input = yield* this.nextInput(loop, [])) !== undefined;) {
      if (input instanceof JqError) return yield* this.fail(`parse error: ${input.message}`, 4);
      yield* this.apply(input);
    }
  }

  /** `states` is what the loop changes besides the runner's own state. */
  private *nextInput(
    loop: InputLoop | undefined,
    states: readonly object[],
  ): Sys<Json | JqError | undefined> {
    const { tool, state, inputs } = this;
    if (loop && inputs.state.totalBytes >= state.savedBytes + SHORT_BYTES) {
      state.savedBytes = inputs.state.totalBytes;
      const own = [state, inputs.state, this.effort.progress, this.scope.pace];
      yield* tool.turn((loop.key ??= tool.newLoop()), [...own, ...states]);
    }
    try {
      return yield* inputs.next();
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      return error;
    }
  }

  private *rest(): Sys<void> {
    const { pace } = this.scope;
    if (this.effort.step(pace.steps)) yield* this.effort.pay();
    pace.steps = 0;
  }

  private *apply(input: Json): Sys<void> {
    const { flags } = this.settings;
    try {
      const outlet = new Outlet(values(this.filter, this.scope, input));
      for (let found = outlet.next(); found; found = outlet.next()) {
        if (found instanceof Wait) {
          if (found instanceof InputRequest)
            found.answer = yield* this.nextInput(found.loop, found.states);
          else yield* this.rest();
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
      yield* this.fail(`jq: error (at ${this.inputs.where}): ${error.message}`, 5);
    }
  }

  private *fail(message: string, status: number): Sys<void> {
    yield* this.tool.flush();
    yield* sys.write(2, `${message}\n`);
    this.state.status = status;
  }
}
