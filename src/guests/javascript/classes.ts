/** Classes: a constructor and its prototype lie on the stack while their members are added. */
import type { AnyNode, Class, MethodDefinition, PropertyDefinition, StaticBlock } from 'acorn';
import { Unit } from './assembler.ts';
import { fixedKey } from './expressions.ts';
import type { Code } from './code.ts';

type Field = PropertyDefinition | StaticBlock;

function method(u: Unit, node: MethodDefinition): void {
  const key = fixedKey(node.key, node.computed);
  if (key === undefined) {
    u.text.parts.expression(u, node.key);
    u.emit('TO_KEY');
  }
  const code = u.text.parts.functionCode(u, node.value, key ?? '', 'method');
  const depth = node.static ? 1 : 0;
  if (node.kind === 'method') u.emit('METHOD', Object.freeze([key, code, false, depth]));
  else u.emit('ACCESSOR', Object.freeze([key, code, node.kind, false, depth]));
}

/** Computed names of fields are worked out once, with the class. */
const hiddenName = (node: PropertyDefinition) => `\0key${node.start}`;

function fieldKey(u: Unit, node: PropertyDefinition): void {
  if (fixedKey(node.key, node.computed) !== undefined) return;
  u.names.declare(hiddenName(node), 'var');
  u.text.parts.expression(u, node.key);
  u.emit('TO_KEY');
  u.store(hiddenName(node), true);
}

function fieldsCode(u: Unit, node: Class, fields: readonly Field[]): Code {
  const inner = new Unit(u.text, u.names, 'fields', false, false, true);
  for (const each of fields) {
    if (each.type === 'StaticBlock') {
      const close = inner.enter(u.text.declared.get(each));
      for (const one of each.body) u.text.parts.statement(inner, one);
      close();
      continue;
    }
    const key = fixedKey(each.key, each.computed);
    inner.emit('THIS');
    if (key === undefined) inner.load(hiddenName(each));
    inner.at(each);
    if (each.value) u.text.parts.expression(inner, each.value, key);
    else inner.emit('CONST', undefined);
    if (key === undefined) inner.emit('DEFINE_ITEM');
    else inner.emit('DEFINE', key);
    inner.emit('POP');
  }
  inner.emit('CONST', undefined);
  inner.emit('RETURN');
  return inner.finish('<instance_members_initializer>', 0, 0, node as AnyNode);
}

function defaultConstructor(u: Unit, node: Class, name: string): Code {
  const inner = new Unit(
    u.text,
    u.names,
    node.superClass ? 'derived' : 'constructor',
    false,
    false,
    true,
  );
  if (node.superClass) {
    inner.emit('ARGUMENTS', Object.freeze([0, true]));
    inner.emit('SUPER_CALL');
    inner.emit('BIND_THIS');
    inner.emit('POP');
  }
  inner.emit('CONST', undefined);
  inner.emit('RETURN');
  return inner.finish(name, 0, 0, node as AnyNode);
}

export function classValue(u: Unit, found: AnyNode, name: string): void {
  const node = found as Class;
  const { superClass } = node;
  const close = u.enter(u.text.declared.get(found));
  if (superClass) u.text.parts.expression(u, superClass);
  const members = node.body.body;
  const own = members.find(
    (each) => each.type === 'MethodDefinition' && each.kind === 'constructor',
  );
  const kind = superClass ? 'derived' : 'constructor';
  const code = own
    ? u.text.parts.functionCode(u, (own as MethodDefinition).value, name, kind)
    : defaultConstructor(u, node, name);
  u.at(found);
  u.emit('CLASS', Object.freeze([code, superClass ? true : false, name, found.start, found.end]));
  if (node.id) {
    u.emit('DUP2');
    u.emit('POP');
    u.store(node.id.name, true);
  }
  const fields: Field[] = [];
  const statics: Field[] = [];
  for (const each of members) {
    if (each.type === 'MethodDefinition') {
      if (each !== own) method(u, each);
      continue;
    }
    if (each.type === 'PropertyDefinition') fieldKey(u, each);
    (each.type === 'StaticBlock' || each.static ? statics : fields).push(each);
  }
  if (fields.length > 0) u.emit('FIELDS', Object.freeze([fieldsCode(u, node, fields), false]));
  if (statics.length > 0) u.emit('FIELDS', Object.freeze([fieldsCode(u, node, statics), true]));
  u.emit('POP');
  close();
}
