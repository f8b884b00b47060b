/** `pg_restore`: runs an archive's entries in a database, or prints them as a script. */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { quoteName } from '../sql/functions-text.ts';
import { called, fail, hint, refuseOption, type Called } from './client.ts';
import { LOST, answer, type Target } from './connection.ts';
import type { Archive, ArchiveEntry } from './dump-archive.ts';
import { MAGIC, connected, put, restrictKey, type ArchiveFile } from './dump-programs.ts';
import { conflictIn, isRestored } from './dump-selection.ts';
import { SETTINGS, databaseEntry, drops, dumpText, ownership } from './dump-text.ts';
import { targetOf } from './psql-options.ts';
import { errorText } from './psql-print.ts';
import { fileError } from './psql-session.ts';

export function* pgRestore(start: ProcessStart): Sys<number> {
  const call = yield* called('pg_restore', start);
  if (typeof call === 'number') return call;
  const { has, all, given } = call;
  if (!has('d') && !has('f'))
    return yield* fail(call, 'one of -d/--dbname and -f/--file must be specified');
  if (has('d') && has('f'))
    return yield* fail(
      call,
      `options -d/--dbname and -f/--file cannot be used together\n${hint(call.name)}`,
    );
  const conflict = conflictIn(call);
  if (conflict !== undefined) return yield* fail(call, conflict);
  const format = all('F').at(-1) ?? 'c';
  if (/^d/i.test(format)) return yield* refuseOption('pg_restore --format=directory');
  if (!/^[ct]/i.test(format))
    return yield* fail(
      call,
      `unrecognized archive format "${format}"; please specify "c", "d", or "t"`,
    );
  const isParallel = has('d') && Number(all('j').at(-1)) > 1;
  if (isParallel && has('1'))
    return yield* fail(call, 'cannot specify both --single-transaction and multiple jobs');
  if (isParallel && given.words.length === 0)
    return yield* fail(call, 'parallel restore from standard input is not supported');
  const file = yield* readArchive(call);
  if (typeof file === 'number') return file;
  const archive = { ...file, entries: file.entries.filter((made) => isRestored(made, call)) };
  if (has('f')) return yield* put(call, dumpText(archive, call, yield* restrictKey(call)));
  return yield* restore(archive, call, yield* targetOf({ ...given, words: [] }, start.env));
}

/** The minor version of the archive format that a major version of pg_dump writes. */
const formatOf = (major: number) => Math.min(Math.max(major - 1, 14), 16);

function* readArchive(call: Called): Sys<Archive | number> {
  const [path] = call.given.words;
  const bytes = yield* sys.attempt(sys.readInput(path ?? '-'));
  if (bytes instanceof SysError)
    return yield* fail(call, `could not open input file "${path}": ${fileError(bytes)}`);
  const text = decodeUtf8(bytes);
  if (text === '') return yield* fail(call, 'input file is too short (read 0, expected 5)');
  if (/^(PGDMP\n)?--\n-- PostgreSQL/.test(text))
    return yield* fail(call, 'input file appears to be a text format dump. Please use psql.');
  if (!text.startsWith(MAGIC.trim()))
    return yield* fail(call, 'input file does not appear to be a valid archive');
  if (/^PGDMP[^\r\n]/.test(text)) {
    yield* sys.sayNotSimulated('not simulated: archives of a real pg_dump; use its plain format\n');
    return 125;
  }
  const file = parsed(text);
  if (!file) return yield* fail(call, 'could not read from input file: end of file');
  if (file.writer && call.major && formatOf(file.writer) > formatOf(call.major))
    return yield* fail(call, `unsupported version (1.${formatOf(file.writer)}) in file header`);
  return file;
}

/** Undefined for a damaged file, such as one that was cut off, or written through a terminal. */
function parsed(text: string): ArchiveFile | undefined {
  try {
    const file = JSON.parse(text.slice(MAGIC.length)) as ArchiveFile;
    return text.startsWith(MAGIC) && Array.isArray(file.entries) ? file : undefined;
  } catch {
    return undefined;
  }
}

interface Step {
  readonly text: string;
  /** For COPY: the table and its rows. */
  readonly copy?: { readonly table: string; readonly rows: string };
}

function stepsOf(made: ArchiveEntry, call: Called): Step[] {
  const [, text, rows = ''] = /^(COPY .*? FROM stdin;\n)(.*)\\\.$/s.exec(made.text) ?? [];
  if (text) return [{ text, copy: { table: made.name, rows } }];
  return [`${made.text}\n\n\n`, ...ownership(made, call)].map((own) => ({ text: own }));
}

function* restore(archive: Archive, call: Called, target: Target): Sys<number> {
  const { has, all } = call;
  const setup = [SETTINGS, ...all('role').map((role) => `SET ROLE ${quoteName(role)};\n`)].map(
    (text) => ({ text }),
  );
  const dropping = drops(archive, call).map((text) => ({ text }));
  const entries = archive.entries.flatMap((made) => stepsOf(made, call));
  const whole = [...dropping, ...entries];
  const sessions: readonly (readonly [string, readonly Step[]])[] = has('C')
    ? [
        [target.database, [...dropping, ...stepsOf(databaseEntry(archive), call)]],
        [archive.database, entries],
      ]
    : [[target.database, has('1') ? [{ text: 'BEGIN' }, ...whole, { text: 'COMMIT' }] : whole]];
  let errors = 0;
  for (const [database, steps] of sessions) {
    const fd = yield* connected(call, { ...target, database });
    if (fd === undefined) return 1;
    for (const { text, copy } of [...setup, ...steps] as readonly Step[]) {
      const reply = yield* answer(fd, text, function* () {
        return copy?.rows ?? '';
      });
      if (reply.state === LOST)
        return yield* fail(call, 'server closed the connection unexpectedly');
      const error = reply.answers.find((one) => one.error)?.error;
      if (!error) continue;
      const why = errorText(error, text);
      const isInRows = copy && !error['C']?.startsWith('42');
      yield* fail(
        call,
        isInRows
          ? `COPY failed for table "${copy.table}": ${why.trimEnd()}`
          : `could not execute query: ${why}Command was: ${text.replace(/\n$/, '')}`,
      );
      if (has('e') || has('1')) return 1;
      errors++;
    }
    yield* sys.close(fd);
  }
  if (errors > 0)
    yield* sys.write(2, `pg_restore: warning: errors ignored on restore: ${errors}\n`);
  return Number(errors > 0);
}
