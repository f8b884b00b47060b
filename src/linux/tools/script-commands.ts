/** The commands that a script has, found without running it: for who wants to know what it will need. */
import { Lexer, Parser, SyntaxFault, parseNested, type Node, type SimpleNode } from '../shell';

export interface ScriptCommand {
  /** Undefined for a word that is only known when it runs. */
  readonly words: readonly (string | undefined)[];
  /** Of the script, from 1. */
  readonly line: number;
}

/** Up to where the text is no shell's any more. */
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
