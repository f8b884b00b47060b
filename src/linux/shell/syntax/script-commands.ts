/** Lists a script's commands without running it, to find out what it will need. */
import { isShell } from '../../../lib/base/index.ts';
import type { Assign, Node, Redirect, SimpleNode, Word, WordPart } from './ast.ts';
import { SyntaxFault } from './faults.ts';
import { Lexer } from './lexer.ts';
import { parseNested, Parser } from './parser.ts';

export interface ScriptCommand {
  /** The command's words. An entry is undefined if the word is known only at run time. */
  readonly words: readonly (string | undefined)[];
  /** The same words as they are written. */
  readonly sources: readonly string[];
  /** 1-based line number in the script. */
  readonly line: number;
  /** Whether it's in parentheses or a command substitution. */
  readonly isInSubshell: boolean;
}

/** Visits the syntax tree up to the first text that is not valid shell syntax. */
function walk(text: string, found: (part: object, isInSubshell: boolean) => void): void {
  const lexer = new Lexer(text, 'bash', 0, 1, new Map(), parseNested, true);
  const visit = (value: unknown, isInSubshell: boolean): void => {
    if (typeof value !== 'object' || value === null) return;
    found(value, isInSubshell);
    const forks = (value as Node).k === 'subshell' || (value as WordPart).t === 'cmd';
    for (const part of Object.values(value)) visit(part, isInSubshell || forks);
  };
  try {
    for (;;) {
      const list = new Parser(lexer).completeCommand();
      if (!list) return;
      visit(list, false);
    }
  } catch (error) {
    if (!(error instanceof SyntaxFault)) throw error;
  }
}

export function commandsOfScript(text: string): ScriptCommand[] {
  const commands: ScriptCommand[] = [];
  walk(text, (part, isInSubshell) => {
    if ((part as Node).k !== 'simple') return;
    const { words, line } = part as SimpleNode;
    const sources = words.map((word) => word.text);
    commands.push({ line, sources, words: words.map(valueOf), isInSubshell });
  });
  return commands;
}

/** A script, and the scripts that it hands to other shells. */
export function scriptsIn(text: string): string[] {
  const inner = commandsOfScript(text).flatMap(({ words, sources }) => {
    const shell = words.findIndex((word = '') => isShell(word) || /(^|\/)ssh$/.test(word));
    return sources.flatMap((source, i) =>
      shell >= 0 && i > shell && /^['"]/.test(source) ? (words[i] ?? source.slice(1, -1)) : [],
    );
  });
  return [text, ...inner.flatMap(scriptsIn)];
}

function hasPart<Part>(
  text: string,
  isWanted: (part: Part, isInSubshell: boolean) => boolean,
): boolean {
  let isFound = false;
  walk(text, (part, isInSubshell) => {
    isFound ||= isWanted(part as Part, isInSubshell);
  });
  return isFound;
}

export const hasPipe = (text: string): boolean =>
  hasPart<Node>(text, (node) => node.k === 'pipeline' && node.commands.length > 1);

/** Whether a script handles a command's failure with `||`. */
export const hasFallback = (text: string): boolean =>
  hasPart<Node>(text, (node) => node.k === 'and-or' && node.rest.some(({ op }) => op === '||'));

/** A here-string counts too. */
export const hasHereDocument = (text: string): boolean =>
  hasPart<Redirect>(text, ({ op }) => op === '<<' || op === '<<-' || op === '<<<');

/** Whether a script has a pipe or redirects its input, other than in a command substitution. */
export const hasPipeOrInput = (text: string): boolean =>
  hasPart<Node | Redirect>(text, (part, isInSubshell) => {
    if (isInSubshell) return false;
    return 'target' in part
      ? part.op[0] === '<'
      : part.k === 'pipeline' && part.commands.length > 1;
  });

export function hereDocumentsOfScript(text: string): string[] {
  const bodies: string[] = [];
  walk(text, (part) => {
    for (const { body } of (part as Partial<SimpleNode>).redirects ?? [])
      if (body) bodies.push(valueOf(body) ?? body.text);
  });
  return bodies;
}

/** The variables that a script assigns for later commands. */
export function variablesOfScript(text: string): string[] {
  const names: string[] = [];
  walk(text, (part, isInSubshell) => {
    if ((part as Node).k !== 'simple' || isInSubshell) return;
    const { assigns, words } = part as SimpleNode;
    for (const word of words.length > 0 ? words : assigns)
      if ('name' in word) names.push(word.name);
  });
  return names;
}

/** The parameters that a script expands. */
export function parametersOfScript(text: string): string[] {
  const names: string[] = [];
  walk(text, (found) => {
    const part = found as WordPart;
    if (part.t === 'param') names.push(part.name);
  });
  return names;
}

/** The scripts in command substitutions. */
export function substitutionsOfScript(text: string): string[] {
  const scripts: string[] = [];
  walk(text, (found) => {
    const part = found as WordPart;
    if (part.t === 'cmd') scripts.push(part.source);
  });
  return scripts;
}

const WRITES: readonly Redirect['op'][] = ['>', '>>', '>|', '&>', '&>>'];

/** The files that a script redirects output to. A name that is known only at run time stays as it is written. */
export function outputsOfScript(text: string): string[] {
  const paths: string[] = [];
  walk(text, (part) => {
    for (const { op, target } of (part as Partial<SimpleNode>).redirects ?? [])
      if (WRITES.includes(op)) paths.push(valueOf(target) ?? target.text);
  });
  return paths;
}

function valueOf(word: Word | Assign): string | undefined {
  if (!('parts' in word)) return word.text;
  let text = '';
  const open = [...word.parts];
  for (let part = open.shift(); part; part = open.shift()) {
    if (part.t === 'dq') open.unshift(...part.parts);
    else if (part.t === 'lit' || part.t === 'quoted') text += part.s;
    else return undefined;
  }
  return text;
}
