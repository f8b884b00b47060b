/** createdb, dropdb, createuser and dropuser: each sends one statement, as in PostgreSQL's `src/bin/scripts`. */
import { decodeUtf8, wordTable } from '../../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { splitOptions, type OptionWords } from './psql-options.ts';

const CONNECTION = { username: 'U', host: 'h', port: 'p' };
const WORDS: OptionWords = {
  valued: wordTable({ ...CONNECTION, owner: 'O', template: 'T', encoding: 'E' }),
  plain: wordTable({
    'no-password': 'w',
    echo: 'e',
    'if-exists': 'if-exists',
    force: 'f',
    login: 'l',
    superuser: 's',
    createdb: 'd',
    createrole: 'r',
    'no-superuser': 'S',
    'no-createdb': 'D',
    'no-createrole': 'R',
  }),
};

const quoted = (name: string) =>
  /^[a-z_][a-z\d_]*$/.test(name) ? name : `"${name.replaceAll('"', '""')}"`;

function statementOf(tool: string, name: string, letters: ReadonlyMap<string, string>): string {
  const maybe = letters.has('if-exists') ? 'IF EXISTS ' : '';
  if (tool === 'dropdb') return `DROP DATABASE ${maybe}${quoted(name)};`;
  if (tool === 'dropuser') return `DROP ROLE ${maybe}${quoted(name)};`;
  if (tool === 'createuser') {
    const right = (letter: string, word: string) =>
      letters.has(letter) || letters.has('s') ? word : `NO${word}`;
    const rights = [right('s', 'SUPERUSER'), right('d', 'CREATEDB'), right('r', 'CREATEROLE')];
    return `CREATE ROLE ${quoted(name)} ${rights.join(' ')} INHERIT LOGIN;`;
  }
  const part = (letter: string, word: string, write = quoted) =>
    letters.has(letter) ? ` ${word} ${write(letters.get(letter)!)}` : '';
  const encoding = part('E', 'ENCODING', (text) => `'${text.replaceAll("'", "''")}'`);
  return `CREATE DATABASE ${quoted(name)}${part('O', 'OWNER')}${encoding}${part('T', 'TEMPLATE')};`;
}

const FAILED: Readonly<Record<string, string>> = wordTable({
  createdb: 'database creation failed',
  dropdb: 'database removal failed',
  createuser: 'creation of new role failed',
  dropuser: 'removal of role "%" failed',
});

export function* statementWrapper({ argv, env }: ProcessStart): Sys<number> {
  const tool = argv[0]!.replace(/.*\//, '');
  const given = splitOptions(argv.slice(1), WORDS);
  if (typeof given === 'string') {
    yield* sys.sayNotSimulated(
      `${tool}: not simulated: ${given.replace(/^.*option (-- )?/, '')}\n`,
    );
    return 125;
  }
  const letters = new Map(given.letters);
  const name = given.words[0] ?? (tool === 'createdb' ? letters.get('U') : undefined);
  if (name === undefined) {
    const what = tool.endsWith('db') ? 'database name' : 'role name';
    yield* sys.write(2, `${tool}: error: missing required argument ${what}\n`);
    return 1;
  }
  const statement = statementOf(tool, name, letters);
  if (letters.has('e')) yield* sys.write(1, `${statement}\n`);
  const server = given.letters.filter(([letter]) => Object.values(CONNECTION).includes(letter));
  const [reading, writing] = yield* sys.pipe();
  const pid = yield* sys.spawn({
    program: 'psql',
    argv: ['psql', ...server.flatMap(([letter, value]) => [`-${letter}`, value])].concat(
      '-q',
      '-d',
      'postgres',
      '-c',
      statement,
    ),
    env,
    fds: [0, 1, writing].map((fd, to) => [to, fd] as const),
  });
  yield* sys.close(writing);
  const said = decodeUtf8(yield* sys.readAll(reading));
  const { exitCode } = yield* sys.waitpid(pid);
  const failed = `${tool}: error: ${FAILED[tool]?.replace('%', () => name)}: `;
  yield* sys.write(
    2,
    said.replace(/^psql:/, `${tool}:`).replace(/^ERROR:/, (word) => failed + word),
  );
  return exitCode === 0 ? 0 : 1;
}
