export * from './clock.ts';
export * from './failure.ts';
export * from './records.ts';
export * from './store.ts';
export * from './views.ts';
