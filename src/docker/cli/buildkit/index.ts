export { BuildProgress } from './progress';
export { roundsOfTurn } from './rounds';
export { runBuildKit, type BuildDisplay } from './run-build';
export { SessionServer, type SessionOffer } from './session-server';
export { checkSsh, readSecrets } from './specs';
export { unitBytes } from './trace';
