/**
 * Commands of psql that send results somewhere else or do something with them, and those that choose what runs.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { timeInWords } from '../time-text.ts';
import { ask } from './connection.ts';
import { errorText } from './psql-print.ts';
import { fileError, print, refuse, runText, say, type Psql } from './psql-session.ts';

/** What a command leaves: whether all went well, and whether psql ends. */
export type Verdict = 'fine' | 'failed' | 'quit';
type Command = (psql: Psql, args: readonly string[], buffer: string) => Sys<Verdict>;

/** `\o FILE`; without a file back to where they came before. */
export function* sendTo(psql: Psql, file: string | undefined): Sys<Verdict> {
  if (file?.startsWith('|') === true)
    return yield* refuse(psql, 'not simulated: piping psql results to a program');
  if (file !== undefined) {
    const done = yield* sys.attempt(sys.writeFile(file, '', 0o644));
    if (done instanceof SysError) {
      yield* say(psql, `error: ${file}: ${fileError(done)}`);
      return 'failed';
    }
  }
  psql.output = file;
  return 'fine';
}

/** The rows that a text asks for, for who does not show them. */
function* rowsOf(psql: Psql, text: string) {
  const [found] = (yield* ask(psql.fd, text)) ?? [];
  if (!found?.error) return found;
  yield* sys.write(2, errorText(found.error, text));
  return undefined;
}

/** `\gset [PREFIX]`: the fields of the only row become variables. */
export function* setFromRow(
  psql: Psql,
  [prefix = '']: readonly string[],
  buffer: string,
): Sys<Verdict> {
  const found = yield* rowsOf(psql, buffer);
  if (!found) return 'failed';
  const { rows, columns = [] } = found;
  if (rows.length !== 1) {
    const many = rows.length === 0 ? 'no rows' : 'more than one row';
    yield* say(psql, `error: ${many} returned for \\gset`);
    return 'failed';
  }
  const fields = columns.map(({ name }, i) => [`${prefix}${name}`, rows[0]![i]] as const);
  const kept = Object.entries(psql.variables).filter(
    ([name]) => !fields.some(([own]) => own === name),
  );
  const given = fields.filter((field): field is [string, string] => typeof field[1] === 'string');
  psql.variables = Object.fromEntries([...kept, ...given]);
  return 'fine';
}

/** `\gexec`: every field is a statement. */
export function* runCells(psql: Psql, _args: readonly string[], buffer: string): Sys<Verdict> {
  const found = yield* rowsOf(psql, buffer);
  let verdict: Verdict = found ? 'fine' : 'failed';
  for (const text of found?.rows.flat() ?? [])
    if (text !== null && !(yield* runText(psql, text))) verdict = 'failed';
  return verdict;
}

/** `\watch [SECONDS]`: again and again, until somebody interrupts. */
export function* runAgain(
  psql: Psql,
  [given = '2']: readonly string[],
  buffer: string,
): Sys<Verdict> {
  const seconds = Number(given.replace(/^(i|interval)=/, ''));
  if (!(seconds > 0)) {
    yield* say(psql, `error: \\watch: incorrect interval value "${given}"`);
    return 'failed';
  }
  yield* sys.sigaction('INT', 'catch');
  let isFine = true;
  for (let isOver = false; isFine && !isOver;) {
    const { unixUs } = yield* sys.clock();
    yield* print(psql, `${timeInWords(unixUs)} (every ${seconds}s)\n\n`);
    isFine = yield* runText(psql, buffer);
    if (isFine)
      isOver = (yield* sys.attempt(sys.sleep(seconds * 1e6), 'EINTR')) instanceof SysError;
  }
  yield* sys.sigpending();
  yield* sys.sigaction('INT', 'default');
  return isFine ? 'fine' : 'failed';
}

const isTrue = (word = '') => /^(t(rue?|r)?|y(es?)?|on|1)$/i.test(word);

function* outside(psql: Psql, name: string): Sys<Verdict> {
  yield* say(psql, `error: \\${name}: no matching \\if`);
  return 'failed';
}

export const BRANCHES: Readonly<Record<string, Command>> = wordTable({
  *if(psql, [word]) {
    const isOpen = psql.branches.every(({ isActive }) => isActive);
    const isActive = isOpen && isTrue(word);
    psql.branches = [...psql.branches, { isActive, isOver: isActive || !isOpen }];
    return 'fine';
  },
  *elif(psql, [word]) {
    const last = psql.branches.at(-1);
    if (!last) return yield* outside(psql, 'elif');
    const isActive = !last.isOver && isTrue(word);
    psql.branches = [...psql.branches.slice(0, -1), { isActive, isOver: last.isOver || isActive }];
    return 'fine';
  },
  *else(psql) {
    const last = psql.branches.at(-1);
    if (!last) return yield* outside(psql, 'else');
    psql.branches = [...psql.branches.slice(0, -1), { isActive: !last.isOver, isOver: true }];
    return 'fine';
  },
  *endif(psql) {
    if (psql.branches.length === 0) return yield* outside(psql, 'endif');
    psql.branches = psql.branches.slice(0, -1);
    return 'fine';
  },
});
