/** Entry point for the tools that lab authors need besides the parser. */
export * from './verify';
export * from './proposals';
