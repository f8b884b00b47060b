export * from './ca-server.ts';
export * from './certificates.ts';
export * from './root.ts';
export * from './rotation.ts';
export * from './tokens.ts';
