/** What PostgreSQL says of a statement that fails. */
import { wordTable } from '../../../lib/base/index.ts';
import type { SqlError, SqlErrorFacts } from '../sql/errors.ts';
import type { ErrorFields } from './protocol.ts';

const error = (code: string, text: string, more: ErrorFields = {}): ErrorFields => ({
  S: 'ERROR',
  C: code,
  M: text,
  ...more,
});

/** What the scanner says of text without an end. */
const OPEN: Readonly<Record<string, string>> = wordTable({
  'open-string': 'unterminated quoted string',
  'open-name': 'unterminated quoted identifier',
  'open-comment': 'unterminated /* comment',
  'open-dollar': 'unterminated dollar-quoted string',
  'empty-name': 'zero-length delimited identifier',
  'number-junk': 'trailing junk after numeric literal',
});

/** `begin`: where the statement stands in the query. */
export function errorFields(failed: SqlError, begin = 0): ErrorFields {
  const { facts } = failed;
  const { at, context } = facts;
  const { inner } = facts;
  const isPlaced = at !== undefined && at >= 0;
  const place: ErrorFields = !isPlaced
    ? {}
    : inner === undefined
      ? { P: String(begin + at + 1) }
      : { p: String(at + 1), q: inner };
  const fields = syntaxFields(failed, place) ?? rowFields(failed) ?? valueFields(failed, place);
  return context === undefined ? fields : { ...fields, W: context };
}

function syntaxFields(
  { kind, subject, facts }: SqlError,
  place: ErrorFields,
): ErrorFields | undefined {
  if (Object.hasOwn(OPEN, kind))
    return error('42601', `${OPEN[kind]} at or near "${subject}"`, place);
  switch (kind) {
    case 'syntax': {
      const where = subject === '' ? 'at end of input' : `at or near "${subject}"`;
      return error('42601', `syntax error ${where}`, place);
    }
    case 'too-deep':
      return error('54001', 'stack depth limit exceeded', {
        H: 'Increase the configuration parameter "max_stack_depth" (currently 2048kB), after ensuring the platform\'s stack depth limit is adequate.',
      });
    case 'aborted':
      return error(
        '25P02',
        'current transaction is aborted, commands ignored until end of transaction block',
      );
    case 'not-simulated':
      return error('0A000', `not simulated: ${subject}`);
    case 'said': {
      const { code = 'XX000', detail, hint = '' } = facts;
      return error(code, subject, {
        ...place,
        ...(detail !== undefined && { D: detail }),
        ...(hint !== '' && { H: hint }),
      });
    }
    case 'no-parameter':
      return error('42P02', `there is no parameter ${subject}`, place);
    default:
      return undefined;
  }
}

/** What the promises of a table refuse. */
function rowFields({ kind, subject, facts }: SqlError): ErrorFields | undefined {
  const { table = '', column = '', value = '', row = '', other = '' } = facts;
  const bare = table.slice(table.indexOf('.') + 1);
  const failing = { D: `Failing row contains (${row}).` };
  switch (kind) {
    case 'duplicate-key':
      return error('23505', `duplicate key value violates unique constraint "${subject}"`, {
        D: `Key (${column})=(${value}) already exists.`,
      });
    case 'null-value': {
      const text = `null value in column "${subject}" of relation "${bare}" violates not-null constraint`;
      return error('23502', text, failing);
    }
    case 'check-fails':
      return error(
        '23514',
        `new row for relation "${bare}" violates check constraint "${subject}"`,
        failing,
      );
    case 'no-parent':
      return error(
        '23503',
        `insert or update on table "${bare}" violates foreign key constraint "${subject}"`,
        {
          D: `Key (${column})=(${value}) is not present in table "${other}".`,
        },
      );
    case 'has-children':
      return error(
        '23503',
        `update or delete on table "${bare}" violates foreign key constraint "${subject}" on table "${other}"`,
        { D: `Key (${column})=(${value}) is still referenced from table "${other}".` },
      );
    case 'column-exists':
      return error(
        '42701',
        table === ''
          ? `column "${subject}" already exists`
          : `column "${subject}" of relation "${bare}" already exists`,
      );
    default:
      return undefined;
  }
}

function valueFields({ kind, subject, facts }: SqlError, place: ErrorFields): ErrorFields {
  const { at, table = '', type = '', value = '', hint = '' } = facts;
  switch (kind) {
    case 'no-table':
      return at === undefined && table !== ''
        ? error('42P01', `table "${subject}" does not exist`)
        : error('42P01', `relation "${subject}" does not exist`, place);
    case 'table-exists':
      return error('42P07', `relation "${subject}" already exists`);
    case 'no-column':
      return table === ''
        ? error('42703', `column ${quoted(subject)} does not exist`, { ...place, ...meant(hint) })
        : error('42703', `column "${subject}" of relation "${table}" does not exist`, place);
    case 'no-alias':
      return error('42P01', `missing FROM-clause entry for table "${subject}"`, place);
    case 'ambiguous-column':
      return error('42702', `column reference "${subject}" is ambiguous`, place);
    case 'bad-value':
      if (type === 'json') return error('22P02', 'invalid input syntax for type json', place);
      return error('22P02', `invalid input syntax for type ${type}: "${value}"`, place);
    case 'too-long':
      return error('22001', `value too long for type ${type}`);
    case 'out-of-range':
      return outOfRange(facts, place);
    case 'value-count':
      return subject === 'more'
        ? error('42601', 'INSERT has more expressions than target columns', place)
        : error('42601', 'INSERT has more target columns than expressions', place);
    case 'not-grouped': {
      const rule = 'must appear in the GROUP BY clause or be used in an aggregate function';
      return error('42803', `column "${subject}" ${rule}`, place);
    }
    case 'misplaced-aggregate':
      return error('42803', `aggregate functions are not allowed in ${subject}`, place);
    case 'no-function':
      return error('42883', `function ${subject}(${type}) does not exist`, {
        H: NO_FUNCTION,
        ...place,
      });
    case 'no-operator':
      return error('42883', `operator does not exist: ${subject}`, { H: NO_OPERATOR, ...place });
    case 'division-by-zero':
      return error('22012', 'division by zero');
    case 'many-rows':
      return error('21000', 'more than one row returned by a subquery used as an expression');
    case 'column-count':
      return error('42601', `each ${subject} query must have the same number of columns`, place);
    case 'no-database':
      return error('3D000', `database "${subject}" does not exist`);
    default:
      return error('42P04', `database "${subject}" already exists`);
  }
}

const CASTS = 'You might need to add explicit type casts.';
const NO_FUNCTION = `No function matches the given name and argument types. ${CASTS}`;
const NO_OPERATOR = `No operator matches the given name and argument types. ${CASTS}`;

function outOfRange(
  { type = '', value = '', row = '', at }: SqlErrorFacts,
  place: ErrorFields,
): ErrorFields {
  if (type === 'numeric') {
    const [precision, scale] = row.split(',').map(Number) as [number, number];
    const most = precision - scale;
    return error('22003', 'numeric field overflow', {
      D: `A field with precision ${precision}, scale ${scale} must round to an absolute value less than ${most === 0 ? 1 : `10^${most}`}.`,
    });
  }
  if (value !== '' && at !== undefined)
    return error('22003', `value "${value}" is out of range for type ${type}`, place);
  return error('22003', `${type} out of range`);
}

/** A name with its table is not put into quotes. */
const quoted = (name: string) => (name.includes('.') ? name : `"${name}"`);

const meant = (name: string): ErrorFields =>
  name === '' ? {} : { H: `Perhaps you meant to reference the column "${name}".` };
