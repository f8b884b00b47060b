/** Binding: the top of the stack goes into a name, a property, or apart into several. */
import type { AnyNode, ObjectPattern, Pattern } from 'acorn';
import { Label, type Unit } from './assembler.ts';
import { PRIVATE } from './keys.ts';

const visit = (u: Unit, node: AnyNode, name?: string) => u.text.parts.expression(u, node, name);

/** `init`: a declaration, which may set a constant. */
export function bind(u: Unit, pattern: Pattern | AnyNode, init: boolean): void {
  switch (pattern.type) {
    case 'Identifier':
      u.store(pattern.name, init);
      return;
    case 'MemberExpression': {
      const { property, computed } = pattern;
      visit(u, pattern.object);
      if (property.type === 'PrivateIdentifier') u.emit('CONST', PRIVATE + property.name);
      else if (property.type === 'Identifier' && !computed) u.emit('CONST', property.name);
      else visit(u, property);
      u.emit('ROT3');
      u.emit('ROT3');
      // object key value
      u.emit('SET_ITEM');
      u.emit('POP');
      return;
    }
    case 'AssignmentPattern': {
      const there = new Label();
      u.emit('JUMP_GIVEN', there);
      visit(u, pattern.right, pattern.left.type === 'Identifier' ? pattern.left.name : '');
      u.mark(there);
      bind(u, pattern.left, init);
      return;
    }
    case 'ArrayPattern': {
      const { elements } = pattern;
      const rest = elements.at(-1)?.type === 'RestElement';
      u.emit('DRAIN', Object.freeze([rest ? -1 : elements.length, u.takeBound()]));
      elements.forEach((each, i) => {
        if (!each) return;
        u.emit('DUP');
        if (each.type === 'RestElement') {
          u.emit('SLICE', i);
          bind(u, each.argument, init);
        } else {
          u.emit('CONST', i);
          u.emit('GET_ITEM');
          bind(u, each, init);
        }
      });
      u.emit('POP');
      return;
    }
    case 'ObjectPattern':
      object(u, pattern, init);
      return;
    default:
      throw new SyntaxError('Invalid destructuring assignment target');
  }
}

/** Stands for the text of a part of what is taken apart, which has none. */
const NESTED = '\0';

function object(u: Unit, pattern: ObjectPattern, init: boolean): void {
  const [first] = pattern.properties;
  const hint =
    first?.type === 'Property' && first.key.type === 'Identifier' && !first.computed
      ? first.key.name
      : undefined;
  u.at(first ?? pattern);
  u.emit('CHECK_OBJECT', Object.freeze([hint, u.takeBound()]));
  const fixed: string[] = [];
  for (const each of pattern.properties) {
    u.emit('DUP');
    if (each.type === 'RestElement') {
      u.emit('REST', Object.freeze(fixed));
      bind(u, each.argument, init);
      continue;
    }
    const { key } = each;
    if (key.type === 'Identifier' && !each.computed) {
      fixed.push(key.name);
      u.at(key);
      u.emit('GET', key.name);
    } else {
      if (key.type === 'Literal') fixed.push(String(key.value));
      u.text.parts.expression(u, key);
      u.emit('GET_ITEM');
    }
    u.binding(NESTED);
    bind(u, each.value, init);
  }
  u.emit('POP');
}
