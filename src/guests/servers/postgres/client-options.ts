/**
 * The options of PostgreSQL's clients, from their `--help`. An entry is `LETTER/NAME`, then `=` if it takes a
 * value, and `@16` if it is newer than version 15.
 */

interface OptionTable {
  readonly used: string;
  /** Options that can't change a result here, most of them because they are about a feature that is missing. */
  readonly moot: string;
  /** Options that raise a notice. */
  readonly ignored: string;
  /** Options that fail with "not simulated", because ignoring them would give a wrong result. */
  readonly refused: string;
}

const CONNECTION = 'd/dbname= h/host= p/port= U/username= V/version ?/help';
const CONTENTS = `a/data-only c/clean O/no-owner s/schema-only x/no-privileges x/no-acl if-exists no-comments
  no-data@18 no-schema@18 no-table-access-method no-tablespaces restrict-key= f/file=`;
const NEVER_DUMPED = `w/no-password S/superuser= no-policies@18 no-publications no-security-labels no-statistics@18
  no-subscriptions`;
const UNSIMULATED = 'disable-triggers filter=@17 statistics-only@18 use-set-session-authorization';

const DUMPING: OptionTable = {
  used: `${CONNECTION} ${CONTENTS} E/encoding= inserts column-inserts attribute-inserts on-conflict-do-nothing`,
  moot: `${NEVER_DUMPED} no-sync no-toast-compression`,
  ignored: 'v/verbose W/password role= lock-wait-timeout= statistics@18 extra-float-digits=',
  refused: `${UNSIMULATED} binary-upgrade disable-dollar-quoting load-via-partition-root no-unlogged-table-data
    quote-all-identifiers rows-per-insert= sequence-data@18`,
};

export const CLIENT_OPTIONS = {
  psql: {
    used: `${CONNECTION} c/command= f/file= l/list v/set= v/variable= X/no-psqlrc 1/single-transaction a/echo-all
      b/echo-errors e/echo-queries o/output= q/quiet A/no-align csv F/field-separator= P/pset= t/tuples-only x/expanded
      z/field-separator-zero`,
    moot: 'w/no-password n/no-readline T/table-attr=',
    ignored: 'W/password E/echo-hidden L/log-file=',
    refused: 's/single-step S/single-line H/html R/record-separator= 0/record-separator-zero',
  },
  pg_isready: { used: `${CONNECTION} q/quiet t/timeout=`, moot: '', ignored: '', refused: '' },
  pg_dump: {
    used: `${DUMPING.used} F/format= j/jobs= Z/compress= C/create n/schema= N/exclude-schema= t/table=
      T/exclude-table= exclude-table-data= section=`,
    moot: `${DUMPING.moot} sync-method=@17 b/large-objects@16 b/blobs B/no-large-objects@16 B/no-blobs
      serializable-deferrable include-foreign-data=`,
    ignored: `${DUMPING.ignored} enable-row-security strict-names`,
    refused: `${DUMPING.refused} e/extension= exclude-extension=@17 snapshot= table-and-children=@16
      exclude-table-and-children=@16 exclude-table-data-and-children=@16`,
  },
  pg_dumpall: {
    ...DUMPING,
    used: `${DUMPING.used} g/globals-only r/roles-only l/database=`,
    moot: `${DUMPING.moot} no-role-passwords`,
    refused: `${DUMPING.refused} t/tablespaces-only exclude-database=`,
  },
  pg_restore: {
    used: `${CONNECTION} ${CONTENTS} C/create e/exit-on-error 1/single-transaction F/format= j/jobs= I/index=
      n/schema= N/exclude-schema= P/function= t/table= T/trigger= section= role=`,
    moot: `${NEVER_DUMPED} statistics@18`,
    ignored: 'v/verbose W/password enable-row-security strict-names',
    refused: `${UNSIMULATED} l/list L/use-list= no-data-for-failed-tables transaction-size=@17`,
  },
} satisfies Record<string, OptionTable>;

export interface ClientOption {
  readonly name: string;
  /** The option's letter, or else its name. */
  readonly key: string;
  readonly isValued: boolean;
  readonly support: keyof OptionTable;
}

export function clientOptions(program: keyof typeof CLIENT_OPTIONS, major: number): ClientOption[] {
  return (['used', 'moot', 'ignored', 'refused'] as const).flatMap((support) =>
    [...CLIENT_OPTIONS[program][support].matchAll(/(?:(\S)\/)?([a-z-]+)(=?)(?:@(\d+))?/g)].flatMap(
      ([, letter, name = '', equals, since = 0]) =>
        Number(since) > major
          ? []
          : { name, key: letter ?? name, isValued: equals !== '', support },
    ),
  );
}
