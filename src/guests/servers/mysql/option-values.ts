/**
 * Checks of the values of server options (`my_getopt`). `numeric-options.json` has the options that
 * `--verbose --help` of MySQL 9.6 or MariaDB 10.11 shows with `=#`.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { isClassic, type Flavour, type StartError } from './flavour.ts';
import NUMERIC from './numeric-options.json' with { type: 'json' };

/** The code of the error. */
export const WRONG_VALUE = 77;
const INTEGERS = new Set(NUMERIC.integer.split(' '));
const DECIMALS = new Set(NUMERIC.decimal.split(' '));
const CHOICES: Readonly<Record<string, string>> = wordTable({
  'transaction-isolation': 'read-uncommitted read-committed repeatable-read serializable',
  'binlog-format': 'mixed statement row',
  'binlog-row-image': 'minimal noblob full full_nodup',
  'log-timestamps': 'utc system',
  'gtid-mode': 'off off_permissive on_permissive on',
});
const MODES = `allow_invalid_dates ansi ansi_quotes error_for_division_by_zero high_not_precedence ignore_space
  no_auto_value_on_zero no_backslash_escapes no_dir_in_create no_engine_substitution no_unsigned_subtraction
  no_zero_date no_zero_in_date only_full_group_by pad_char_to_full_length pipes_as_concat real_as_float
  strict_all_tables strict_trans_tables time_truncate_fractional traditional`;
/** MySQL 5 or MariaDB has these too. */
const CLASSIC_MODES = `db2 maxdb mssql mysql323 mysql40 oracle postgresql no_auto_create_user no_field_options
  no_key_options no_table_options empty_string_is_null simultaneous_assignment time_round_fractional
  ignore_bad_table_options`;

/** A number or the start of a word will do too. */
const isAmong = (words: string, value: string) =>
  /^\d+$/.test(value) || words.split(/\s+/).some((word) => word.startsWith(value.toLowerCase()));

export const isNumericOption = (name: string): boolean => INTEGERS.has(name) || DECIMALS.has(name);

/** The error that ends the start, and the line that the server logs before it. */
export function valueError(
  flavour: Flavour,
  name: string,
  value: string,
): { readonly error: StartError; readonly cause?: StartError } | undefined {
  if (value === '') return undefined;
  const { isMaria } = flavour;
  const shown = /^(innodb-|transaction-isolation)/.test(name) ? name : name.replaceAll('-', '_');
  const [program, end] = isMaria ? ['mariadbd', ''] : ['mysqld', '.'];
  const error = [
    WRONG_VALUE,
    `${program}: Error while setting value '${value}' to '${shown}'${end}`,
  ] as const;
  const suffix = /^(?:[-+]?\d+)?(.?)/.exec(value)![1]!;
  if (INTEGERS.has(name) && !/^[kmgtpe]?$/i.test(suffix)) {
    const legal = isMaria ? ' Legal suffix characters are: K, M, G, T, P, E' : '';
    return {
      error,
      cause: [
        58,
        `Unknown suffix '${suffix}' used for variable '${shown}' (value '${value}').${legal}`,
      ],
    };
  }
  if (DECIMALS.has(name) && Number.isNaN(Number(value)))
    return { error, cause: [84, `Invalid decimal value for option '${shown}'${end}`] };
  const modes = isClassic(flavour) ? `${MODES} ${CLASSIC_MODES}` : MODES;
  if (name === 'sql-mode')
    return value.split(',').every((mode) => isAmong(modes, mode)) ? undefined : { error };
  const choices = CHOICES[name];
  return choices === undefined || isAmong(choices, value) ? undefined : { error };
}
