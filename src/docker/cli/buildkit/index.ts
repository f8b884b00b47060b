export { BuildProgress } from './progress.ts';
export { roundsOfTurn } from './rounds.ts';
export { runBuildKit, type BuildDisplay } from './run-build.ts';
export { SessionServer, type SessionOffer } from './session-server.ts';
export { checkSsh, readSecrets } from './specs.ts';
export { unitBytes } from './trace.ts';
