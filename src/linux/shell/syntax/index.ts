/** Entry point of the shell parser: text in, syntax trees or errors out. */
export * from './ast.ts';
export * from './faults.ts';
export { Lexer } from './lexer.ts';
export { Parser, parseNested } from './parser.ts';
export { wordOf } from './word-reader.ts';
export { printNode, printFunction } from './printer.ts';
