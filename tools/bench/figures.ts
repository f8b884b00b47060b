/**
 * The rows of docs/reference/benchmarks.md, in order. To add one, list it here and set `figure` on the
 * benchmark's row. `node tools/measure-figures.ts` measures them.
 */
interface Figure {
  /** The name that `npm run bench` takes. */
  readonly benchmark: string;
  readonly what: string;
}

export const FIGURES = {
  'first-prompt-cold': {
    benchmark: 'page',
    what: 'Time to the first prompt on a first visit, from a local server',
  },
  'first-prompt-warm': { benchmark: 'page', what: 'Time to the first prompt on a repeat visit' },
  'first-lab': {
    benchmark: 'page',
    what: "Time until the first lab's first command responds, on a repeat visit with the CPU slowed four times",
  },
  'frame-rate': {
    benchmark: 'page',
    what: 'Frame rate with 7 nodes, 30 tasks and 50 requests per second',
  },
  'key-echo': { benchmark: 'page', what: 'Time until a typed key appears, under that load' },
  'idle-cpu': {
    benchmark: 'laptop:idle',
    what: 'CPU use of the whole browser for an idle swarm of three managers, without a graphics card',
  },
  'slow-wait': {
    benchmark: 'laptop:gossip',
    what: "Time that input waits in the Gossip view during a five-node partition, with the page's thread slowed four times",
  },
  'slow-age': {
    benchmark: 'laptop:gossip',
    what: 'Age of that picture when the next one replaces it',
  },
  practice: { benchmark: 'practice', what: 'Time to open a practice task' },
  speed: {
    benchmark: 'cluster',
    what: 'Virtual seconds simulated per real second, with 7 nodes and 50 tasks',
  },
  requests: {
    benchmark: 'scale:traffic',
    what: 'Requests through the routing mesh to nginx, per CPU second',
  },
  rewind: { benchmark: 'scale:rewind', what: 'Time to rewind in a one-hour run of 7 nodes' },
  'what-if': { benchmark: 'fork', what: 'Time to simulate one minute of a what-if with 5 nodes' },
  'what-if-start': {
    benchmark: 'laptop:starts',
    what: 'Time until a what-if starts to play on the stage',
  },
  'first-verdict': {
    benchmark: 'try',
    what: 'Time to the first verdict on a stack of five services',
  },
  'all-verdicts': { benchmark: 'try', what: 'Time to all verdicts on that stack' },
  'thousand-deploy': {
    benchmark: 'scale:thousand',
    what: 'CPU time to form a swarm of 1,000 nodes and start 3,000 tasks',
  },
  'thousand-speed': {
    benchmark: 'scale:thousand',
    what: 'Speed of that swarm when idle, relative to real time',
  },
  'thousand-heal': {
    benchmark: 'scale:thousand',
    what: 'CPU time for that swarm to heal after losing 100 nodes',
  },
  'thousand-memory': {
    benchmark: 'scale:thousand',
    what: 'Peak memory of that swarm, including the healing',
  },
  grading: {
    benchmark: 'class:grading',
    what: 'Time to grade 30 submissions, each with 45 minutes of work',
  },
} as const satisfies Record<string, Figure>;

export type FigureName = keyof typeof FIGURES;
