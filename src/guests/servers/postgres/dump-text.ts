/** A dump as text that psql reads in again, in the words of pg_dump (`pg_backup_archiver.c`). */
import { quoteName } from '../sql/functions-text.ts';
import type { Called } from './client.ts';
import { split } from './describe.ts';
import type { Archive, ArchiveEntry } from './dump-archive.ts';
import { place } from './dump-entries.ts';

export const comment = (text: string) => `--\n-- ${text}\n--\n\n`;

/** Before everything else, so that nothing of the session gets in the way. */
export const SETTINGS = `SET statement_timeout = 0;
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

/** `key` is the argument of `\restrict`, or '' for none. */
export function dumpText(archive: Archive, call: Called, key: string): string {
  const { has, version } = call;
  const { serverVersion, entries } = archive;
  const own = serverVersion.startsWith(version) || !call.major ? serverVersion : version;
  const versions = `-- Dumped from database version ${serverVersion}\n-- Dumped by pg_dump version ${own}\n\n`;
  const [begin, end] = key === '' ? ['', ''] : [`\\restrict ${key}\n\n`, `\\unrestrict ${key}\n\n`];
  const parts = [
    `${comment('PostgreSQL database dump')}${begin}${versions}${SETTINGS}\n`,
    ...drops(archive, call),
  ];
  const add = (made: ArchiveEntry) => {
    const data = made.type === 'TABLE DATA' ? 'Data for ' : '';
    const owner = (!has('O') && made.owner) || '-';
    const head = `${data}Name: ${made.name}; Type: ${made.type}; Schema: ${made.schema}; Owner: ${owner}`;
    parts.push(`${comment(head)}${made.text}\n\n\n`, ...ownership(made, call));
  };
  if (has('C')) {
    add(databaseEntry(archive));
    parts.push(`\\connect ${quoteName(archive.database)}\n\n${SETTINGS}\n`);
  }
  // Tablespaces are set before the first thing that lies in one.
  const first = entries.find(({ type }) =>
    /^(TABLE|MATERIALIZED VIEW|CONSTRAINT|INDEX)$/.test(type),
  );
  for (const made of entries) {
    if (made === first && !has('no-tablespaces')) parts.push("SET default_tablespace = '';\n\n");
    if (made === first && /TABLE|VIEW/.test(made.type) && !has('no-table-access-method'))
      parts.push('SET default_table_access_method = heap;\n\n');
    add(made);
  }
  return `${parts.join('')}${comment('PostgreSQL database dump complete')}${end}`;
}

export const ownership = ({ owned, owner }: ArchiveEntry, { has }: Called): string[] =>
  owned === undefined || has('O') ? [] : [`ALTER ${owned} OWNER TO ${quoteName(owner)};\n\n`];

export function databaseEntry({ database: name, owner }: Archive): ArchiveEntry {
  const owned = `DATABASE ${quoteName(name)}`;
  const text = `CREATE ${owned} WITH TEMPLATE = template0 ENCODING = 'UTF8' LOCALE_PROVIDER = libc LOCALE = 'en_US.utf8';`;
  return { name, type: 'DATABASE', schema: '-', of: '', part: 'definition', owner, owned, text };
}

/** The statements of `--clean`. With `--create`, it drops the whole database. */
export function drops(archive: Archive, { has }: Called): string[] {
  if (!has('c')) return [];
  const lax = has('if-exists') ? 'IF EXISTS ' : '';
  return (has('C') ? [databaseEntry(archive)] : archive.entries).toReversed().flatMap((made) => {
    const { type, of, key = '' } = made;
    if (type === 'CONSTRAINT' || type === 'FK CONSTRAINT')
      return `ALTER TABLE ${lax}ONLY ${place(of)} DROP CONSTRAINT ${lax}${quoteName(key)};\n`;
    if (type === 'INDEX') return `DROP INDEX ${lax}${quoteName(made.schema)}.${quoteName(key)};\n`;
    if (type === 'TRIGGER' || type === 'RULE')
      return `DROP ${type} ${lax}${quoteName(key)} ON ${place(of)};\n`;
    if (type === 'EXTENSION') return `DROP EXTENSION ${lax}${quoteName(made.name)};\n`;
    if (type === 'DEFAULT') {
      const column = made.name.slice(split(of)[1].length + 1);
      return `ALTER TABLE ${lax}${place(of)} ALTER COLUMN ${quoteName(column)} DROP DEFAULT;\n`;
    }
    const name = made.owned?.replace(/^(MATERIALIZED )?\w+ /, '');
    return name === undefined ? [] : `DROP ${type} ${lax}${name};\n`;
  });
}
