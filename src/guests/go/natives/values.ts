/** Looks into values by their types, as reflection does. */
import { findMethod } from '../dispatch.ts';
import type { Program } from '../program.ts';
import { Interface, same, under, type Type } from '../type.ts';

/** Whether a type has a method of that name, with those parameters and results. */
export function hasMethod(
  program: Program,
  type: Type,
  name: string,
  results: readonly Type[],
  params: readonly Type[] = [],
): boolean {
  if (under(type) instanceof Interface) return false;
  const found = findMethod(program, type, name)?.type;
  return (
    found?.params.length === params.length &&
    found.params.every((each, i) => same(each, params[i]!)) &&
    found.results.length === results.length &&
    found.results.every((each, i) => same(each, results[i]!))
  );
}
