/** psql's own commands, which begin with a backslash. */
import { wordTable } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { ask, connectTo } from './connection.ts';
import { psqlHelp } from './psql-help.ts';
import type { Format } from './psql-options.ts';
import { BRANCHES, runAgain, runCells, sendTo, setFromRow, type Verdict } from './psql-results.ts';
import { NOT_CONNECTED, fileError, print, refuse, runText, say } from './psql-session.ts';
import type { Psql } from './psql-session.ts';
import { resultText } from './psql-print.ts';
import { withSetting } from './psql-options.ts';

export type { Verdict } from './psql-results.ts';

const LISTS: Readonly<Record<string, string>> = wordTable({
  l: 'databases',
  list: 'databases',
  du: 'roles',
  dg: 'roles',
  dn: 'schemas',
  dT: 'types',
  df: 'functions',
  dfn: 'functions',
  dp: 'privileges',
  z: 'privileges',
  dx: 'extensions',
  dD: 'domains',
  da: 'aggregates',
  db: 'tablespaces',
  dL: 'languages',
  do: 'operators',
  dO: 'collations',
  dy: 'event-triggers',
  ddp: 'defaults',
  dd: 'descriptions',
  dc: 'conversions',
  dconfig: 'configuration',
});
/** Other commands that the real one has, not simulated. */
const KNOWN = new Set(
  (
    'bind copyright crosstabview dA dAc dAf dAo dAp dC de des det deu dew dF dFd dFp dFt ' +
    'dl dP dPi dPt drds dRp dRs dX e edit ef errverbose ev gdesc ' +
    'h help H html lo_export lo_import lo_list lo_unlink password prompt s T'
  ).split(' '),
);

type Command = (psql: Psql, args: readonly string[], buffer: string) => Sys<Verdict>;

const FORMATS: Readonly<Record<string, readonly [field: keyof Format, title: string]>> = wordTable({
  x: ['isExpanded', 'Expanded display'],
  t: ['isBare', 'Tuples only'],
});

function* toggle(psql: Psql, name: string, [word]: readonly string[]): Sys<Verdict> {
  const [field, title] = FORMATS[name]!;
  const isOn = word === undefined ? psql.format[field] !== true : /^(on|true|yes|1)$/i.test(word);
  psql.format = { ...psql.format, [field]: isOn };
  if (!psql.isQuiet) yield* sys.write(1, `${title} is ${isOn ? 'on' : 'off'}.\n`);
  return 'fine';
}

function* echo(args: readonly string[], fd = 1): Sys<Verdict> {
  const [first, ...rest] = args;
  const isOpen = first === '-n';
  yield* sys.write(fd, `${(isOpen ? rest : args).join(' ')}${isOpen ? '' : '\n'}`);
  return 'fine';
}

const COMMANDS: Readonly<Record<string, Command>> = wordTable({
  *q() {
    return 'quit';
  },
  x: (psql, args) => toggle(psql, 'x', args),
  t: (psql, args) => toggle(psql, 't', args),
  *a(psql) {
    psql.format = { ...psql.format, isAligned: !psql.format.isAligned };
    if (!psql.isQuiet)
      yield* sys.write(1, `Output format is ${psql.format.isAligned ? 'aligned' : 'unaligned'}.\n`);
    return 'fine';
  },
  *timing(psql, [word]) {
    psql.isTimed = word === undefined ? !psql.isTimed : /^on$/i.test(word);
    if (!psql.isQuiet) yield* sys.write(1, `Timing is ${psql.isTimed ? 'on' : 'off'}.\n`);
    return 'fine';
  },
  echo: (_, args) => echo(args),
  *qecho(psql, args) {
    yield* print(psql, `${args.join(' ')}\n`);
    return 'fine';
  },
  warn: (_, args) => echo(args, 2),
  *set(psql, [name, ...values]) {
    if (name === undefined) {
      const lines = Object.entries(psql.variables).map(([own, value]) => `${own} = '${value}'\n`);
      yield* sys.write(1, lines.sort().join(''));
    } else psql.variables = { ...psql.variables, [name]: values.join('') };
    return 'fine';
  },
  *unset(psql, [name = '']) {
    const { [name]: _gone, ...kept } = psql.variables;
    psql.variables = kept;
    return 'fine';
  },
  *pset(psql, [name, value = '']) {
    if (name === 'null') psql.format = { ...psql.format, missing: value };
    else if (name === 'pager') return 'fine';
    else if (name === 'footer') {
      psql.format = withSetting(psql.format, name, value || undefined)!;
      return 'fine';
    } else if (name === 'expanded') return yield* toggle(psql, 'x', value === '' ? [] : [value]);
    else if (name === 'tuples_only') return yield* toggle(psql, 't', value === '' ? [] : [value]);
    else return yield* unsimulated(psql, `\\pset ${name ?? ''}`.trim());
    if (!psql.isQuiet) yield* sys.write(1, `Null display is "${value}".\n`);
    return 'fine';
  },
  *encoding(psql, [name]) {
    if (name === undefined) yield* sys.write(1, 'UTF8\n');
    else if (!/^utf-?8$/i.test(name)) return yield* unsimulated(psql, `\\encoding ${name}`);
    return 'fine';
  },
  *conninfo({ target }) {
    const who = `database "${target.database}" as user "${target.user}"`;
    const via = target.host.startsWith('/')
      ? `via socket in "${target.host}"`
      : `on host "${target.host}"`;
    yield* sys.write(1, `You are connected to ${who} ${via} at port "${target.port}".\n`);
    return 'fine';
  },
  *g(psql, [file], buffer) {
    const { output } = psql;
    if (file !== undefined && (yield* sendTo(psql, file)) !== 'fine') return 'failed';
    const isFine = buffer.trim() === '' || (yield* runText(psql, buffer));
    psql.output = output;
    return isFine ? 'fine' : 'failed';
  },
  gset: setFromRow,
  gexec: runCells,
  watch: runAgain,
  ...BRANCHES,
  o: (psql, [file]) => sendTo(psql, file),
  *w(psql, [file], buffer) {
    const done = yield* sys.attempt(sys.writeFile(file ?? '', `${buffer.trim()}\n`));
    if (!(done instanceof SysError)) return 'fine';
    yield* say(psql, `error: ${file ?? ''}: ${fileError(done)}`);
    return 'failed';
  },
  *cd(psql, [folder = psql.env['HOME'] ?? '/']) {
    const done = yield* sys.attempt(sys.chdir(folder));
    if (!(done instanceof SysError)) return 'fine';
    yield* say(psql, `error: \\cd: could not change directory to "${folder}": ${fileError(done)}`);
    return 'failed';
  },
  *f(psql, [separator = psql.format.separator]) {
    psql.format = { ...psql.format, separator };
    if (!psql.isQuiet) yield* sys.write(1, `Field separator is "${separator}".\n`);
    return 'fine';
  },
  *gx(psql, _, buffer) {
    const { format } = psql;
    psql.format = { ...format, isExpanded: true };
    const isFine = buffer.trim() === '' || (yield* runText(psql, buffer));
    psql.format = format;
    return isFine ? 'fine' : 'failed';
  },
  *r(psql) {
    if (!psql.isQuiet) yield* sys.write(1, 'Query buffer reset (cleared).\n');
    return 'fine';
  },
  *p(_, __, buffer) {
    yield* sys.write(
      1,
      buffer.trim() === '' ? 'Query buffer is empty.\n' : `${buffer.trimEnd()}\n`,
    );
    return 'fine';
  },
  c: move,
  // Dumps of minor releases since August 2025 begin and end with these.
  *restrict() {
    return 'fine';
  },
  *unrestrict() {
    return 'fine';
  },
  *'?'() {
    yield* sys.write(1, psqlHelp);
    return 'fine';
  },
});
const LONG: Readonly<Record<string, string>> = wordTable({
  quit: 'q',
  connect: 'c',
  reset: 'r',
  print: 'p',
  out: 'o',
  write: 'w',
});

function* unsimulated(psql: Psql, what: string): Sys<Verdict> {
  return yield* refuse(psql, `not simulated: psql ${what}`);
}

/** `buffer`: what was typed before the command and is not yet run. */
export function* command(
  psql: Psql,
  typed: string,
  args: readonly string[],
  buffer: string,
): Sys<Verdict> {
  const name = typed.slice(1);
  const plain = name.replace(/\+$/, '');
  const own = Object.hasOwn(LONG, name) ? LONG[name]! : name;
  if (Object.hasOwn(COMMANDS, own)) return yield* COMMANDS[own]!(psql, args, buffer);
  const [pattern = ''] = args;
  if (Object.hasOwn(LISTS, plain))
    return yield* list(psql, LISTS[plain]!, pattern, name.endsWith('+'));
  const long = name.endsWith('+') ? '+' : '';
  const letters = /^d([tvmsiE]*)S?$/.exec(plain)?.[1];
  if (letters !== undefined && (letters !== '' || pattern === '')) {
    const kinds = letters === '' ? 'tvms' : letters;
    return yield* list(psql, `relations:${kinds}`, pattern, long !== '');
  }
  if (plain === 'd' || plain === 'dS') return yield* describe(psql, pattern, long);
  if (plain === 'sf' || plain === 'sv') return yield* showSource(psql, plain, pattern);
  if (KNOWN.has(plain)) return yield* unsimulated(psql, typed);
  yield* say(psql, `error: invalid command ${typed}`);
  if (psql.isTerminal) yield* sys.write(2, 'Try \\? for help.\n');
  return 'failed';
}

function* asked(psql: Psql, what: string) {
  return psql.fd === NOT_CONNECTED ? undefined : yield* ask(psql.fd, `SHOW psql ${what}`);
}

function* list(psql: Psql, what: string, pattern: string, isLong: boolean): Sys<Verdict> {
  const answers = yield* asked(psql, `${what}${isLong ? '+' : ''} ${pattern}`.trimEnd());
  const [answer, title] = answers ?? [];
  if (!answer?.columns || !title?.columns) return 'failed';
  if (what.startsWith('relations') && answer.rows.length === 0) {
    const name = pattern === '' ? 's.' : ` named "${pattern}".`;
    yield* say(psql, `error: Did not find any relation${name}`);
    return 'fine';
  }
  const shown = { title: title.columns[0]!.name, ...(what === 'roles' && { lines: [] }) };
  yield* sys.write(1, resultText(answer, psql.format, shown));
  return 'fine';
}

function* describe(psql: Psql, name: string, long: string): Sys<Verdict> {
  const answers = (yield* asked(psql, `describe${long} ${name}`)) ?? [];
  if (!answers[0]?.columns) {
    yield* say(psql, `error: Did not find any relation named "${name}".`);
    return 'failed';
  }
  for (let i = 0; i + 1 < answers.length; i += 2) {
    const answer = answers[i]!;
    const more = answers[i + 1]!;
    const lines = more.rows.map(([line]) => line ?? '');
    yield* sys.write(1, resultText(answer, psql.format, { title: more.columns![0]!.name, lines }));
  }
  return 'fine';
}

/** `\\sf FUNCTION` and `\\sv VIEW` */
function* showSource(psql: Psql, word: string, name: string): Sys<Verdict> {
  const answers = yield* asked(psql, `source ${name}`);
  const lines = answers?.[1]?.rows.map(([line]) => line ?? '') ?? [];
  if (lines.length === 0) {
    const what = word === 'sf' ? `function "${name}"` : `relation "${name}"`;
    yield* sys.write(2, `ERROR:  ${what} does not exist\n`);
    return 'failed';
  }
  yield* sys.write(1, `${lines.join('\n')}\n`);
  return 'fine';
}

/** `\c DATABASE [USER]` */
function* move(psql: Psql, args: readonly string[]): Sys<Verdict> {
  const [given, user] = args.map((arg) => arg.replaceAll('"', ''));
  const database = given === undefined || given === '-' ? psql.target.database : given;
  const target = { ...psql.target, database, ...(user !== undefined && user !== '-' && { user }) };
  const fd = yield* connectTo(target);
  if (typeof fd !== 'number') {
    const why = fd.text;
    if (psql.isTerminal) yield* sys.write(2, `${why}\nPrevious connection kept\n`);
    else yield* say(psql, `error: \\connect: ${why}`);
    // A script has no connection from here on: it would go on in the wrong database.
    if (!psql.isTerminal) psql.fd = NOT_CONNECTED;
    return 'failed';
  }
  if (psql.fd !== NOT_CONNECTED) yield* sys.close(psql.fd);
  psql.fd = fd;
  psql.target = target;
  const who = `database "${target.database}" as user "${target.user}"`;
  if (!psql.isQuiet) yield* sys.write(1, `You are now connected to ${who}.\n`);
  return 'fine';
}

/** `\! COMMAND` */
export function* shellOut(psql: Psql, line: string): Sys<void> {
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  const argv = line === '' ? ['sh'] : ['sh', '-c', line];
  const pid = yield* sys.attempt(sys.spawn({ path: '/bin/sh', argv, env: psql.env, fds }));
  if (!(pid instanceof SysError)) yield* sys.waitpid(pid);
}
