export { BuildKit } from './buildkit';
export { SESSION_ROUTES } from './routes';
export { cacheUsage } from './prune';
export type { CacheUsage } from './prune-filters';
