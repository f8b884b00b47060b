/** Which results are never null. Clients of MySQL leave room for the word NULL in all others. */
import { columnIndex, type Scope } from './scope.ts';
import type { Expression } from './statements.ts';

const SURE = /^(count|row_number|rank|dense_rank|ntile|now|curdate|curtime|version|uuid|rand|pi)$/;
const DOUBTFUL =
  /^(sum|avg|min|max|group_concat|nullif|lag|lead|(first|last|nth)_value|json_\w+|str_to_date|date\w*|time\w*|year|month\w*|day\w*|hour|minute|second|elt|mod|sqrt|log\w*|ln|find_in_set|if)$/;

export function isCertain(value: Expression, scope: Scope): boolean {
  const all = (list: readonly Expression[]) => list.every((one) => isCertain(one, scope));
  switch (value.op) {
    case 'value':
      return value.value !== null;
    case 'column': {
      const index = columnIndex(scope, value);
      return index >= 0 && scope.columns[index]!.isRequired === true;
    }
    case 'call':
      if (SURE.test(value.name)) return true;
      if (value.name === 'coalesce' || value.name === 'ifnull')
        return value.args.some((one) => isCertain(one, scope));
      return !DOUBTFUL.test(value.name) && all(value.args);
    case 'operator':
      return (
        value.operator === 'is null' || (!/^(\/|%|div)$/.test(value.operator) && all(value.args))
      );
    case 'case':
      return (
        value.otherwise !== undefined &&
        all([value.otherwise, ...value.cases.map(([, then]) => then)])
      );
    case 'cast':
      return isCertain(value.operand, scope) && !/date|time/.test(value.type);
    case 'in':
      return all([value.operand, ...value.list]);
    case 'query':
      return value.use === 'exists';
    default:
      return false;
  }
}
