/** A dump as text that psql reads in again, in the words of pg_dump (`pg_backup_archiver.c`). */
import { databaseNamed, type Cluster } from '../sql/cluster.ts';
import { entry, type Grant } from '../sql/database.ts';
import { quoteName } from '../sql/functions-text.ts';
import { firstRole } from '../sql/roles.ts';
import { split } from './describe.ts';
import { entriesOf, place, type Entry } from './dump-entries.ts';

/** What the command line of pg_dump asks for. */
export interface DumpOptions {
  readonly parts: readonly Entry['part'][];
  readonly inserts: '' | 'plain' | 'columns';
  readonly hasOwners: boolean;
  readonly hasGrants: boolean;
  readonly cleans: boolean;
  readonly ifExists: boolean;
  readonly creates: boolean;
  /** Patterns; none for all. */
  readonly tables: readonly string[];
  readonly leftOut: readonly string[];
  readonly schemas: readonly string[];
  /** Tables of which only the definition is wanted. */
  readonly withoutData: readonly string[];
  /** Of `\restrict`; '' for none. */
  readonly key: string;
}

const fits = (patterns: readonly string[], name: string) =>
  patterns.some((pattern) => {
    const [schema, own] = split(name);
    const wanted = pattern.replaceAll('"', '');
    const source = wanted
      .replace(/[.+^${}()|[\]\\]/g, '\\$&')
      .replaceAll('*', '.*')
      .replaceAll('?', '.');
    return new RegExp(`^(?:${source})$`).test(wanted.includes('.') ? `${schema}.${own}` : own);
  });

function isWanted(made: Entry, options: DumpOptions): boolean {
  const { parts, tables, leftOut, schemas, withoutData } = options;
  const isOfSchema = made.type === 'SCHEMA' || made.type === 'EXTENSION';
  if (!parts.includes(made.part)) return false;
  if (schemas.length > 0 && !schemas.includes(made.schema === '-' ? made.name : made.schema))
    return false;
  if (made.type === 'TABLE DATA' && fits(withoutData, made.of)) return false;
  if (tables.length > 0)
    return (
      !isOfSchema && !/^(TYPE|DOMAIN|FUNCTION|PROCEDURE)$/.test(made.type) && fits(tables, made.of)
    );
  return !fits(leftOut, made.of);
}

const comment = (lines: readonly string[]) =>
  ['--', ...lines.map((line) => `-- ${line}`), '--'].join('\n');

/** Before everything else, so that nothing of the session gets in the way. */
const SETTINGS = `SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
`;

/** Undefined where no table is as wanted. */
export function dumpText(
  cluster: Cluster,
  name: string,
  version: string,
  options: DumpOptions,
): string | undefined {
  const database = databaseNamed(cluster, name);
  const { inserts, hasOwners, cleans, creates, key } = options;
  const shown = /^PostgreSQL (\S+(?: \(Debian [^)]*\))?)/.exec(version)?.[1] ?? '';
  const all = entriesOf(database, { inserts, version: Number.parseInt(shown, 10) });
  const own = all.filter((made) => isWanted(made, options));
  if (own.length === 0 && options.tables.length > 0) return undefined;
  const first = firstRole(cluster);
  const ownerOf = (made: Entry) =>
    hasOwners && made.of !== '' ? (entry(database.owners, made.of) ?? first) : '-';
  const versions = `-- Dumped from database version ${shown}\n-- Dumped by pg_dump version ${shown}\n\n`;
  const [begin, end] = key === '' ? ['', ''] : [`\\restrict ${key}\n\n`, `\\unrestrict ${key}\n\n`];
  const parts = [`${comment(['PostgreSQL database dump'])}\n\n${begin}${versions}${SETTINGS}\n`];
  if (cleans) parts.push(dropped(own, options));
  if (creates) parts.push(created(name, first, options));
  let hasPlace = false;
  for (const made of own) {
    // Tablespaces are set before the first thing that lies in one.
    if (!hasPlace && /^(TABLE|MATERIALIZED VIEW|CONSTRAINT|INDEX)$/.test(made.type)) {
      hasPlace = true;
      parts.push("SET default_tablespace = '';\n\n");
      if (/TABLE|VIEW/.test(made.type)) parts.push('SET default_table_access_method = heap;\n\n');
    }
    const owner = ownerOf(made);
    const data = made.part === 'data' && made.type === 'TABLE DATA' ? 'Data for ' : '';
    const head = `${data}Name: ${made.name}; Type: ${made.type}; Schema: ${made.schema}; Owner: ${owner}`;
    parts.push(`${comment([head])}\n\n${made.text}\n\n\n`);
    if (made.owned !== undefined && hasOwners)
      parts.push(`ALTER ${made.owned} OWNER TO ${quoteName(owner)};\n\n`);
  }
  if (options.hasGrants && options.parts.includes('definition')) {
    const granted = own.filter(({ type }) =>
      /^(TABLE|VIEW|MATERIALIZED VIEW|SEQUENCE)$/.test(type),
    );
    for (const made of granted)
      parts.push(rights(made, ownerOf(made), entry(database.grants, made.of)));
  }
  return `${parts.join('')}${comment(['PostgreSQL database dump complete'])}\n\n${end}`;
}

function dropped(entries: readonly Entry[], { ifExists }: DumpOptions): string {
  const lax = ifExists ? 'IF EXISTS ' : '';
  const lines = entries.toReversed().flatMap((made) => {
    const [, word = '', name = ''] =
      /^(?:(.+) )?((?:"[^"]*"|[^\s"])+(?:\(.*\))?)$/.exec(made.owned ?? '') ?? [];
    const kind = /^(SEQUENCE|VIEW)$/.test(made.type) ? made.type : word;
    if (made.type === 'CONSTRAINT' || made.type === 'FK CONSTRAINT')
      return [
        `ALTER ${ifExists ? 'TABLE IF EXISTS' : 'TABLE'} ONLY ${place(made.of)} DROP CONSTRAINT ${lax}${quoteName(made.key!)};\n`,
      ];
    if (made.type === 'INDEX')
      return [`DROP INDEX ${lax}${quoteName(made.schema)}.${quoteName(made.key!)};\n`];
    if (made.type === 'DEFAULT') {
      const column = made.name.slice(made.name.indexOf(' ') + 1);
      return [
        `ALTER TABLE ${lax}${place(made.of)} ALTER COLUMN ${quoteName(column)} DROP DEFAULT;\n`,
      ];
    }
    return made.owned === undefined ? [] : [`DROP ${kind} ${lax}${name};\n`];
  });
  return lines.join('');
}

function created(name: string, owner: string, { hasOwners }: DumpOptions): string {
  const own = quoteName(name);
  const shown = hasOwners ? owner : '-';
  const text = `CREATE DATABASE ${own} WITH TEMPLATE = template0 ENCODING = 'UTF8' LOCALE_PROVIDER = libc LOCALE = 'en_US.utf8';`;
  const to = hasOwners ? `ALTER DATABASE ${own} OWNER TO ${quoteName(owner)};\n\n` : '';
  const head = comment([`Name: ${name}; Type: DATABASE; Schema: -; Owner: ${shown}`]);
  return `${head}\n\n${text}\n\n\n${to}\\connect ${own}\n\n${SETTINGS}\n`;
}

function rights(made: Entry, owner: string, grants: readonly Grant[] | undefined): string {
  if (!grants || grants.length === 0) return '';
  const kind = made.type === 'SEQUENCE' ? 'SEQUENCE' : 'TABLE';
  const lines = grants.map(({ role, privileges }) => {
    const all =
      privileges.length >= (kind === 'TABLE' ? WHOLE_TABLE : WHOLE_SEQUENCE)
        ? 'ALL'
        : privileges.join(',');
    return `GRANT ${all} ON ${kind} ${place(made.of)} TO ${role === 'public' ? 'PUBLIC' : quoteName(role)};`;
  });
  const head = comment([
    `Name: ${kind} ${made.name}; Type: ACL; Schema: ${made.schema}; Owner: ${owner}`,
  ]);
  return `${head}\n\n${lines.join('\n')}\n\n\n`;
}
/** Privileges that there are. */
const WHOLE_TABLE = 7;
const WHOLE_SEQUENCE = 3;
