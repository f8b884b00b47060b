/** Lists a script's commands without running it, to find out what it will need. */
import type { Node, SimpleNode } from './ast';
import { SyntaxFault } from './faults';
import { Lexer } from './lexer';
import { parseNested, Parser } from './parser';

export interface ScriptCommand {
  /** The command's words. An entry is undefined if the word is known only at run time. */
  readonly words: readonly (string | undefined)[];
  /** The same words as they are written. */
  readonly sources: readonly string[];
  /** 1-based line number in the script. */
  readonly line: number;
}

/** Collects commands up to the first text that is not valid shell syntax. */
export function commandsOfScript(text: string): ScriptCommand[] {
  const lexer = new Lexer(text, 'bash', 0, 1, new Map(), parseNested, true);
  const found: ScriptCommand[] = [];
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    if (isSimple(value)) found.push(commandOf(value));
    for (const part of Object.values(value)) visit(part);
  };
  try {
    for (;;) {
      const list = new Parser(lexer).completeCommand();
      if (!list) return found;
      visit(list);
    }
  } catch (error) {
    if (error instanceof SyntaxFault) return found;
    throw error;
  }
}

const isSimple = (value: object): value is SimpleNode => (value as Node).k === 'simple';

function commandOf({ words, line }: SimpleNode): ScriptCommand {
  return {
    line,
    sources: words.map(({ text }) => text),
    words: words.map((word) => {
      if (!('parts' in word)) return word.text;
      let text = '';
      const open = [...word.parts];
      for (let part = open.shift(); part; part = open.shift()) {
        if (part.t === 'dq') open.unshift(...part.parts);
        else if (part.t === 'lit' || part.t === 'quoted') text += part.s;
        else return undefined;
      }
      return text;
    }),
  };
}
