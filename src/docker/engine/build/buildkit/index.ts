export { BuildKit } from './buildkit.ts';
export { SESSION_ROUTES } from './routes.ts';
export { cacheUsage } from './prune.ts';
export type { CacheUsage } from './prune-filters.ts';
