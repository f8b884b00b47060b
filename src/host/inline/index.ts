export * from './inline-cluster.ts';
export type { ExecRun, TypedTerminal } from './sessions.ts';
