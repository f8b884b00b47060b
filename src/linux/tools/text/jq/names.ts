/** The names predefined in every jq program. */
import { NATIVE } from './functions.ts';
import type { Json } from './json.ts';
import { PRELUDE } from './prelude.ts';
import { NONE, NO_VALUES, Scope, type Closure, type Pace } from './scope.ts';
import { parseDefinitions } from './syntax.ts';

let prelude: Scope | undefined;

export function baseScope(variables: ReadonlyMap<string, Json>, pace: Pace): Scope {
  if (!prelude) {
    const functions = new Map<string, Closure>();
    prelude = new Scope(undefined, NO_VALUES, functions);
    for (const made of parseDefinitions(PRELUDE))
      functions.set(`${made.name}/${made.parameters.length}`, {
        filter: made.body,
        scope: prelude,
        parameters: made.parameters,
      });
  }
  return new Scope(prelude, variables, NONE, 0, pace);
}

/** True if a function is defined. Used to report undefined functions before the run. */
export function knows(scope: Scope, key: string): boolean {
  return (
    scope.closure(key) !== undefined ||
    NATIVE.has(key) ||
    /^(empty|error|env|input|inputs)\/0$|^(path|getpath|first|isempty|recurse|repeat)\/1$|^(limit|until|while)\/2$|^range\/3$/.test(
      key,
    )
  );
}
