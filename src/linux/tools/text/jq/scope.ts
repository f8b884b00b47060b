/** Results of jq's filters, and what names mean where one runs. */
import { JqError, type Json } from './json';
import type { Stream } from './stream';
import type { Definition, Filter } from './syntax';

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
  /** Of a function's argument: it has one result. */
  readonly isSingle?: boolean;
}

/** How far a whole run has come. */
export interface Pace {
  /** Filters that were applied since the last pause. */
  steps: number;
  /** Results in lists that are not complete. */
  gathered: number;
}

/** Filters that are applied before there is a pause. */
export const PATIENCE = 500;

/** What names mean; inner scopes hide outer ones. */
export class Scope {
  constructor(
    readonly outer: Scope | undefined,
    readonly variables: ReadonlyMap<string, Json>,
    readonly functions: ReadonlyMap<string, Closure>,
    /** Calls within calls. */
    readonly depth: number = outer?.depth ?? 0,
    /** Reads a further input. */
    readonly more: () => Json | undefined = outer?.more ?? (() => undefined),
    readonly pace: Pace = outer?.pace ?? { steps: 0, gathered: 0 },
  ) {}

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
