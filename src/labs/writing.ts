/** The door to what authors of labs need beside the reader. */
export * from './verify';
export * from './proposals';
