/**
 * Reads shell commands from a pipe (`echo cmd | sh`). The shell reads one byte at a time and stops at the end
 * of each line, so that a command that reads stdin gets the rest of the input.
 */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { Parser, SyntaxFault, type ListNode } from '../syntax/index.ts';
import { LineAbort } from './control.ts';
import { reportSyntaxError, makeLexer } from './interpreter.ts';
import { run } from './run.ts';
import type { Shell } from './shell.ts';

/** Reads one line, including its newline; empty at EOF. */
export function* readInputLine(): Sys<string> {
  const bytes: number[] = [];
  for (;;) {
    const got = yield* sys.read(0, 1);
    if (got.length === 0) break;
    bytes.push(got[0]!);
    if (got[0] === 10) break;
  }
  return decodeUtf8(Uint8Array.from(bytes));
}

/** Parses all commands in `text`. `warn` is called for here-documents delimited by EOF. */
export function parseAll(
  sh: Shell,
  text: string,
  line: number,
  final: boolean,
  warn?: (text: string) => void,
): ListNode[] {
  const lexer = makeLexer(sh, text, line, final);
  const lists: ListNode[] = [];
  for (;;) {
    const list = new Parser(lexer).completeCommand();
    for (const warning of lexer.warnings.splice(0)) warn?.(warning.text);
    if (!list) return lists;
    lists.push(list);
  }
}

export function* runStandardInput(sh: Shell): Sys<number> {
  let pending = '';
  let line = 1;
  for (;;) {
    const got = yield* readInputLine();
    if (got === '' && pending === '') return sh.status;
    pending += got;
    const final = got === '';
    try {
      const lists = parseAll(sh, pending, line, final);
      line += pending.split('\n').length - 1;
      if (sh.has('verbose')) yield* sh.stderr(pending);
      pending = '';
      for (const list of lists) yield* run(sh, list);
    } catch (error) {
      if (error instanceof LineAbort) {
        sh.status = error.status;
        pending = '';
        continue;
      }
      if (!(error instanceof SyntaxFault)) throw error;
      if (error.unfinished && !final) continue;
      yield* reportSyntaxError(sh, error);
      if (!error.soft) sh.status = 2;
      return sh.status;
    }
  }
}
