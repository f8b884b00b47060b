/** Differences between Docker releases, each defined once. */
export * from './build.ts';
export * from './builder.ts';
export * from './calendar.ts';
export * from './client-errors.ts';
export * from './client-output.ts';
export * from './client-sentences.ts';
export * from './client-values.ts';
export type * from './command-change.ts';
export * from './commands.ts';
export * from './compose.ts';
export * from './engine.ts';
export * from './engine-29.ts';
export * from './engine-errors.ts';
export * from './packages.ts';
export * from './release.ts';
export * from './requests.ts';
export * from './system.ts';
