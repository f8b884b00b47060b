/** The options that select a dump's entries (`pg_dump.c`, and `_tocEntryRequired` in `pg_backup_archiver.c`). */
import { LinearRegExp, wordTable } from '../../../lib/base/index.ts';
import { hint, type Called } from './client.ts';
import { split } from './describe.ts';
import type { ArchiveEntry } from './dump-archive.ts';

const SECTIONS: Readonly<Record<string, ArchiveEntry['part']>> = wordTable({
  'pre-data': 'definition',
  data: 'data',
  'post-data': 'rest',
});

const CONFLICTS = [
  ['s/--schema-only', 'a/--data-only'],
  ['c/--clean', 'a/--data-only'],
  ['C/--create', '1/--single-transaction'],
] as const;

/** The error for options that don't go together. */
export function conflictIn({ name, given, has, all }: Called): string | undefined {
  const extra = given.words[name === 'pg_dumpall' || (name === 'pg_dump' && has('d')) ? 0 : 1];
  if (extra !== undefined)
    return `too many command-line arguments (first is "${extra}")\n${hint(name)}`;
  const section = all('section').find((own) => !SECTIONS[own]);
  if (section !== undefined) return `unrecognized section name: "${section}"\n${hint(name)}`;
  const pair = CONFLICTS.find((both) => both.every((option) => has(option[0]!)));
  if (pair) return `options -${pair[0]} and -${pair[1]} cannot be used together`;
  return has('if-exists') && !has('c')
    ? 'option --if-exists requires option -c/--clean'
    : undefined;
}

/** Applies the options that pg_dump and pg_restore share. */
function isOfWantedKind({ type, part }: ArchiveEntry, { has, all }: Called): boolean {
  if (has('section') && !all('section').some((own) => SECTIONS[own] === part)) return false;
  if ((type === 'ACL' && has('x')) || (type === 'COMMENT' && has('no-comments'))) return false;
  const isData = part === 'data' || type === 'MATERIALIZED VIEW DATA';
  return isData ? !has('s') && !has('no-data') : !has('a') && !has('no-schema');
}

/** As in SQL, a pattern is folded to lowercase outside of quotes. */
const matches = (pattern: string, text: string) => {
  const source = pattern
    .replace(/"([^"]*)"|[^"]+/g, (all, quoted?: string) => quoted ?? all.toLowerCase())
    .replace(/[.+^${}()|[\]\\]/g, '\\$&')
    .replaceAll('*', '.*')
    .replaceAll('?', '.');
  return new LinearRegExp(`^(?:${source})$`).test(text);
};

export function isDumped(made: ArchiveEntry, call: Called): boolean {
  const { has, all } = call;
  const isRelation = !/^(SCHEMA|EXTENSION|TYPE|DOMAIN|FUNCTION|PROCEDURE)$/.test(made.type);
  // A column's sequence goes with its table.
  const names = isRelation ? [made.of, made.table ?? made.of].map(split) : [];
  const isNamed = (key: string) =>
    all(key).some((pattern) =>
      names.some((name) =>
        matches(pattern.includes('.') ? pattern : `public.${pattern}`, name.join('.')),
      ),
    );
  const isIn = (key: string) =>
    all(key).some((pattern) => matches(pattern, made.type === 'SCHEMA' ? made.name : made.schema));
  if (!isOfWantedKind(made, call) || isNamed('T')) return false;
  if (made.type === 'TABLE DATA' && isNamed('exclude-table-data')) return false;
  return has('t') ? isNamed('t') : (!has('n') || isIn('n')) && !isIn('N');
}

/** The option of pg_restore that selects each type of entry by its exact name. */
const SELECTORS = [
  ['t', /^(TABLE|VIEW|MATERIALIZED VIEW|SEQUENCE)( DATA| SET)?$|^(ACL|COMMENT)$/],
  ['I', /^INDEX$/],
  ['P', /^(FUNCTION|PROCEDURE)$/],
  ['T', /^TRIGGER$/],
] as const;

export function isRestored(made: ArchiveEntry, call: Called): boolean {
  const { has, all } = call;
  if (!isOfWantedKind(made, call) || all('N').includes(made.schema)) return false;
  if (has('n') && !all('n').includes(made.schema)) return false;
  const name = /^(ACL|COMMENT)$/.test(made.type) ? split(made.of)[1] : made.name;
  const given = SELECTORS.filter(([key]) => has(key));
  return (
    given.length === 0 ||
    given.some(([key, types]) => types.test(made.type) && all(key).includes(name))
  );
}
