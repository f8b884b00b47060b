/** Compares the clients' options with the `--help` of PostgreSQL 15 and 18, and their effects with 15.18. */
import { describe, expect, test } from 'vitest';
import { DatabaseMachine } from '../testdata/database-machine.ts';
import { clientOptions, type CLIENT_OPTIONS } from './client-options.ts';
import { pgDump, pgDumpAll } from './dump-programs.ts';
import { pgRestore } from './restore.ts';
import help from './testdata/client-help.json' with { type: 'json' };
import recorded from './testdata/client-options.json' with { type: 'json' };

describe.each(Object.entries(help))('version %s', (major, programs) => {
  test.each(Object.entries(programs))('every option of %s has a row', (program, real) => {
    const own = clientOptions(program as keyof typeof CLIENT_OPTIONS, Number(major))
      // The help doesn't list these synonyms.
      .filter(({ name }) => !['no-acl', 'attribute-inserts'].includes(name))
      .map(
        ({ key, name, isValued }) =>
          `${key === name ? '' : `${key}/`}${name}${isValued ? '=' : ''}`,
      );
    // Since version 16, it lists the synonyms with "blobs" without their letters.
    const plain = (names: string[]) =>
      names.map((name) => name.replace(/^.\/(?=.*blobs)/, '')).sort();
    expect(plain(own)).toEqual(plain(real.split(' ')));
  });
});

/** Of a dump, only the entries' names and the statements that options add or remove are compared. */
const outline = (text: string) =>
  text.startsWith('--\n')
    ? (
        text.match(
          /^(-- (Data for )?Name:|DROP|ALTER.*(DROP|OWNER)|INSERT|\\connect|SET default_table).*\n/gm,
        ) ?? []
      ).join('')
    : text;

test('each command line gives what the real program gave', () => {
  const programs = [
    ['pg_dump', pgDump],
    ['pg_dumpall', pgDumpAll],
    ['pg_restore', pgRestore],
  ] as const;
  const env = { PG_VERSION: '15.18', PGUSER: 'postgres' };
  const machine = new DatabaseMachine(
    'postgres',
    '/var/lib/postgresql/data',
    env,
    ['postgres'],
    programs,
  );
  for (const step of recorded) {
    const [program = '', ...args] = step.argv;
    const { out, err, code } = machine.run(program, args, step.input);
    expect.soft({ ...step, out: outline(out), err, code }).toEqual(step);
  }
});
