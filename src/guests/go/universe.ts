/** Names that every package knows. */
import { Entity, type EntityKind } from './entities.ts';
import { Scope } from './scope.ts';
import type { TypeTable } from './type-table.ts';
import { ANY, BASICS, Named, STRING, UNTYPED_BOOL, UNTYPED_NIL, type Type } from './type.ts';

const BUILTINS =
  'append cap clear close complex copy delete imag len make max min new panic print println real recover';

export interface Universe {
  readonly scope: Scope;
  readonly error: Named;
}

export function makeUniverse(table: TypeTable): Universe {
  const scope = new Scope(undefined);
  const add = (kind: EntityKind, name: string, type: Type | undefined) => {
    const entity = new Entity(kind, name, 0, undefined);
    entity.type = type;
    entity.state = 'done';
    scope.names.set(name, entity);
    return entity;
  };
  for (const type of BASICS) add('type', type.name, type);
  const error = new Named('error', undefined, undefined);
  const type = table.signature([], [STRING], false);
  error.underlying = table.interface([{ name: 'Error', type, package_: undefined }], [], false);
  add('type', 'error', error);
  add('type', 'any', ANY);
  const comparable = new Named('comparable', undefined, undefined);
  comparable.underlying = table.interface([], [], true);
  add('type', 'comparable', comparable);
  add('const', 'true', UNTYPED_BOOL).value = true;
  add('const', 'false', UNTYPED_BOOL).value = false;
  add('const', 'iota', undefined);
  add('nil', 'nil', UNTYPED_NIL);
  for (const name of BUILTINS.split(' ')) add('builtin', name, undefined);
  return { scope, error };
}
