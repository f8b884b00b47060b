/** Entry point for the lab authoring tools other than the parser. */
export * from './verify';
export * from './proposals';
