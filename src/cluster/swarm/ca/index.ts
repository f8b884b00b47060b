export * from './ca-server';
export * from './certificates';
export * from './root';
export * from './rotation';
export * from './tokens';
