/** What the module ast calls operators, by their signs. */
import { wordTable } from '../../lib/base/index.ts';

export const BINARY: Readonly<Record<string, string>> = wordTable({
  '+': 'Add',
  '-': 'Sub',
  '*': 'Mult',
  '@': 'MatMult',
  '/': 'Div',
  '%': 'Mod',
  '**': 'Pow',
  '<<': 'LShift',
  '>>': 'RShift',
  '|': 'BitOr',
  '^': 'BitXor',
  '&': 'BitAnd',
  '//': 'FloorDiv',
});
export const UNARY: Readonly<Record<string, string>> = wordTable({
  not: 'Not',
  '-': 'USub',
  '+': 'UAdd',
  '~': 'Invert',
});
export const COMPARE: Readonly<Record<string, string>> = wordTable({
  '==': 'Eq',
  '!=': 'NotEq',
  '<': 'Lt',
  '<=': 'LtE',
  '>': 'Gt',
  '>=': 'GtE',
  is: 'Is',
  'is not': 'IsNot',
  in: 'In',
  'not in': 'NotIn',
});
