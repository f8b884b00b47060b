/** Entry point of the shell parser: text in, syntax trees or errors out. */
export * from './ast';
export * from './faults';
export { Lexer } from './lexer';
export { Parser, parseNested } from './parser';
export { wordOf } from './word-reader';
export { printNode, printFunction } from './printer';
