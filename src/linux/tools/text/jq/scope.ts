/** Results of jq filters, and the scopes that filters run in. */
import { JqError, type Json } from './json.ts';
import type { Stream } from './stream.ts';
import type { Definition, Filter } from './syntax.ts';

export type Path = readonly Json[];
export interface Result {
  readonly value: Json;
  readonly path: Path | undefined;
}
export type Results = Stream<Result>;

export interface Closure {
  readonly filter: Filter;
  readonly scope: Scope;
  readonly parameters: readonly string[];
  /** True for a jq function argument that always produces exactly one value. */
  readonly isSingle?: boolean;
}

/** Counters of the work and memory used by one run of a jq program. */
export interface Pace {
  /** Number of filters applied since evaluation last paused. */
  steps: number;
  /** Number of results held in arrays that are still being built, used to estimate memory usage. */
  gathered: number;
}

/** Number of filters applied before evaluation pauses, so that the run can be interrupted. */
export const PATIENCE = 500;

/** Name bindings. Inner scopes shadow outer ones. */
export class Scope {
  readonly outer: Scope | undefined;
  readonly variables: ReadonlyMap<string, Json>;
  readonly functions: ReadonlyMap<string, Closure>;
  /** Function call depth. */
  readonly depth: number;
  readonly pace: Pace;

  constructor(
    outer: Scope | undefined,
    variables: ReadonlyMap<string, Json>,
    functions: ReadonlyMap<string, Closure>,
    depth: number = outer?.depth ?? 0,
    pace: Pace = outer?.pace ?? { steps: 0, gathered: 0 },
  ) {
    this.outer = outer;
    this.variables = variables;
    this.functions = functions;
    this.depth = depth;
    this.pace = pace;
  }

  variable(name: string): Json {
    const value = this.variables.get(name);
    if (value !== undefined) return value;
    if (!this.outer) throw new JqError(`$${name} is not defined`);
    return this.outer.variable(name);
  }

  closure(name: string): Closure | undefined {
    return this.functions.get(name) ?? this.outer?.closure(name);
  }

  with(variables: ReadonlyMap<string, Json>): Scope {
    return new Scope(this, variables, NONE);
  }

  define(made: Definition): Scope {
    const functions = new Map<string, Closure>();
    const scope = new Scope(this, NO_VALUES, functions);
    functions.set(`${made.name}/${made.parameters.length}`, {
      filter: made.body,
      scope,
      parameters: made.parameters,
    });
    return scope;
  }
}

export const NONE: ReadonlyMap<string, Closure> = new Map();
export const NO_VALUES: ReadonlyMap<string, Json> = new Map();
