/** The names that `npm run bench` takes. Importing this file doesn't load the benchmarks. */
export const BENCHMARKS = [
  'raft',
  'elections',
  'gossip',
  'queue',
  'cluster',
  'busy',
  'scale',
  'images',
  'build-context',
  'compose',
  'interpreters',
  'page',
  'first-run',
  'embed',
  'reload',
  'serve',
] as const;
