/**
 * `pg_dump` and `pg_dumpall`. The server collects the dump's entries, as it does for psql's lists.
 *
 * Known difference: the formats that only pg_restore reads (`-Fc`, `-Ft`) are uncompressed JSON.
 */
import { english } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { quoteName } from '../sql/functions-text.ts';
import { called, fail, refuseOption, type Called } from './client.ts';
import { ask, connectTo, type Target } from './connection.ts';
import type { Archive, DataFormat } from './dump-archive.ts';
import { conflictIn, isDumped } from './dump-selection.ts';
import { comment, dumpText } from './dump-text.ts';
import { targetOf } from './psql-options.ts';
import { fileError } from './psql-session.ts';
import { reportIgnored } from '../ignored-settings.ts';

/** The start of the formats that only pg_restore reads. */
export const MAGIC = 'PGDMP\n';

export interface ArchiveFile extends Archive {
  /** The major version of the pg_dump that wrote the file. */
  readonly writer: number | undefined;
}

export function* connected(call: Called, target: Target): Sys<number | undefined> {
  const fd = yield* connectTo(target);
  if (typeof fd === 'number') return fd;
  yield* fail(call, fd.text);
  return undefined;
}

export function* restrictKey({ all, version }: Called): Sys<string> {
  const random = [...(yield* sys.random(KEY_LETTERS))].map(
    (byte) => LETTERS[byte % LETTERS.length]!,
  );
  return all('restrict-key').at(-1) ?? (isRestricted(version) ? random.join('') : '');
}
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const KEY_LETTERS = 63;

/** Since August 2025 a dump keeps psql from obeying commands that are hidden in its data. */
function isRestricted(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const first = [22, 19, 14, 10, 6][major - 13];
  return major > 17 || (first !== undefined && minor >= first);
}

function dataFormat({ has }: Called): DataFormat {
  const inserts =
    has('column-inserts') || has('attribute-inserts') ? 'columns' : has('inserts') ? 'plain' : '';
  return { inserts, skipsConflicts: has('on-conflict-do-nothing') };
}

/** Returns the selected entries of a database, or an exit code. */
function* dumpOf(call: Called, target: Target): Sys<Archive | number> {
  const { name, has, major, version } = call;
  const fd = yield* connected(call, target);
  if (fd === undefined) return 1;
  const [answer] = (yield* ask(fd, `SHOW psql dump '${JSON.stringify(dataFormat(call))}'`)) ?? [];
  yield* sys.close(fd);
  if (!answer || answer.error)
    return yield* fail(call, 'server closed the connection unexpectedly');
  const archive = JSON.parse(answer.rows[0]![0]!) as Archive;
  if (major === undefined)
    yield* sys.notice(
      name,
      english`A packaged client dumps any server. The real one refuses a server that is newer than itself.`,
    );
  else if (Number.parseInt(archive.serverVersion, 10) > major) {
    const detail = `${name}: detail: server version: ${archive.serverVersion}; ${name} version: ${version}`;
    return yield* fail(call, `aborting because of server version mismatch\n${detail}`);
  }
  const entries = archive.entries.filter((made) => isDumped(made, call));
  const isMissing =
    entries.length === 0 && (has('t') || (has('n') && !call.all('n').includes('public')));
  if (isMissing)
    return yield* fail(call, `no matching ${has('t') ? 'tables' : 'schemas'} were found`);
  return { ...archive, entries };
}

export function* put(call: Called, text: string): Sys<number> {
  const file = call.all('f').at(-1);
  if (file === undefined || (file === '-' && call.name === 'pg_restore')) {
    yield* sys.write(1, text);
    return 0;
  }
  const done = yield* sys.attempt(sys.writeFile(file, text));
  if (!(done instanceof SysError)) return 0;
  return yield* fail(call, `could not open output file "${file}": ${fileError(done)}`);
}

function* begin(name: 'pg_dump' | 'pg_dumpall', start: ProcessStart): Sys<Called | number> {
  const call = yield* called(name, start);
  if (typeof call === 'number') return call;
  const conflict = conflictIn(call);
  if (conflict !== undefined) return yield* fail(call, conflict);
  if (call.has('on-conflict-do-nothing') && dataFormat(call).inserts === '')
    return yield* fail(
      call,
      'option --on-conflict-do-nothing requires option --inserts, --rows-per-insert, or --column-inserts',
    );
  const encoding = call.all('E').at(-1) ?? 'UTF8';
  return /^utf-?8$/i.test(encoding) ? call : yield* refuseOption(`${name} --encoding=${encoding}`);
}

export function* pgDump(start: ProcessStart): Sys<number> {
  const call = yield* begin('pg_dump', start);
  if (typeof call === 'number') return call;
  const format = call.all('F').at(-1) ?? 'p';
  if (/^d(irectory)?$/i.test(format)) {
    yield* sys.sayNotSimulated('not simulated: the directory format of pg_dump; use -Fc\n');
    return 125;
  }
  const isPlain = /^p(lain)?$/i.test(format);
  if (!isPlain && !/^(c(ustom)?|t(ar)?)$/i.test(format))
    return yield* fail(call, `invalid output format "${format}" specified`);
  if (Number(call.all('j').at(-1)) > 1)
    return yield* fail(call, 'parallel backup only supported by the directory format');
  if (!/^(0|none)$/.test(call.all('Z').at(-1) ?? '0')) {
    if (isPlain) return yield* refuseOption('pg_dump --compress with the plain format');
    yield* reportIgnored('pg_dump', ['--compress']);
  }
  const archive = yield* dumpOf(call, yield* targetOf(call.given, start.env));
  if (typeof archive === 'number') return archive;
  const file: ArchiveFile = { ...archive, writer: call.major };
  return yield* put(
    call,
    isPlain
      ? dumpText(archive, call, yield* restrictKey(call))
      : `${MAGIC}${JSON.stringify(file)}\n`,
  );
}

/** Users, then every database with a line that leads into it. */
export function* pgDumpAll(start: ProcessStart): Sys<number> {
  const call = yield* begin('pg_dumpall', start);
  if (typeof call === 'number') return call;
  const { has } = call;
  const target = {
    ...(yield* targetOf(call.given, start.env)),
    database: call.all('l').at(-1) ?? 'postgres',
  };
  const fd = yield* connected(call, target);
  if (fd === undefined) return 1;
  // Lines that make the users, and under them the names of the databases.
  const [roles, databases] = (yield* ask(fd, 'SHOW psql cluster')) ?? [];
  const lines = roles?.rows.map(([line]) => `${line}\n`) ?? [];
  const names = has('g') || has('r') ? [] : (databases?.rows ?? []).map(([name]) => name!);
  const settings = `SET default_transaction_read_only = off;\n\nSET client_encoding = 'UTF8';\nSET standard_conforming_strings = on;\n\n`;
  const parts = [comment('PostgreSQL database cluster dump'), settings];
  const lax = has('if-exists') ? 'IF EXISTS ' : '';
  if (has('c'))
    parts.push(
      ...names.flatMap((name) =>
        name === 'postgres' ? [] : `DROP DATABASE ${lax}${quoteName(name)};\n`,
      ),
      ...lines
        .filter((line) => line.startsWith('CREATE ROLE '))
        .map((line) => line.replace('CREATE ROLE ', `DROP ROLE ${lax}`)),
    );
  if (!has('a')) parts.push(`${comment('Roles')}${lines.join('')}\n`);
  const key = yield* restrictKey(call);
  for (const name of names) {
    const archive = yield* dumpOf(call, { ...target, database: name });
    if (typeof archive === 'number') return archive;
    const creates = name !== 'postgres' && !has('a');
    // A database that is created was dropped above.
    const own = creates
      ? { ...call, has: (option: string) => option === 'C' || (option !== 'c' && has(option)) }
      : call;
    const connect = creates ? '' : `\\connect ${quoteName(name)}\n\n`;
    parts.push(`${comment(`Database "${name}" dump`)}${connect}${dumpText(archive, own, key)}`);
  }
  return yield* put(
    call,
    `${parts.join('')}${comment('PostgreSQL database cluster dump complete')}`,
  );
}
