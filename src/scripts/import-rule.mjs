/**
 * The import rule: imports only go down, through a folder's index.ts, and never in a circle. Rows and doors are
 * those of ARCHITECTURE.md. A check that reads nothing finds nothing, so this one proves how much it has read.
 * `--types` lists the circles that only types close, which some folders still have.
 */
import { readModules } from './module-graph.mjs';

/** What each folder may import, from the bottom row to the top. */
const MAY = {
  base: [],
  go: ['base'],
  releases: ['base', 'go'],
  api: ['base', 'go', 'releases'],
  pki: ['base'],
  raft: ['base'],
  gossip: ['base'],
  sim: ['base', 'releases', 'api'],
  experiments: ['base', 'api', 'raft', 'gossip', 'sim'],
  kernel: ['base', 'api'],
  swarm: ['base', 'go', 'releases', 'api', 'pki'],
  content: ['base', 'go', 'api', 'kernel'],
  hub: ['base', 'go', 'api', 'content'],
  guests: ['base', 'go', 'api', 'pki', 'kernel', 'content', 'hub'],
  engine: ['base', 'go', 'releases', 'api', 'pki', 'kernel', 'content', 'hub'],
  cli: ['base', 'go', 'releases', 'api', 'pki', 'kernel'],
  shell: ['base', 'api', 'kernel'],
  tools: ['base', 'go', 'api', 'pki', 'releases', 'kernel', 'shell'],
  node: [
    'base',
    'releases',
    'go',
    'api',
    'pki',
    'raft',
    'gossip',
    'kernel',
    'swarm',
    'engine',
    'guests',
    'cli',
    'tools',
  ],
  host: ['base', 'api', 'sim', 'node'],
  labs: ['base', 'go', 'releases', 'api', 'host'],
  ui: ['base', 'go', 'releases', 'api', 'content', 'experiments', 'labs', 'host'],
};

/** Programs that are started, and whom nobody imports; they may look behind any door. */
const ENDS = /^(src\/(backend|headless|tidy)|workers\/|src\/main[.]tsx$)/;
/** Tests, and the toys that only tests import, may look behind doors and upwards. */
const isTest = (file) => /[.]test[.]tsx?$|\/testdata\//.test(file);
/** Beside index.ts. */
const DOORS = new Set([
  'src/host/create.ts',
  'src/host/outside.ts',
  'src/labs/markdown.ts',
  'src/labs/real-limits.ts',
  'src/labs/texts.ts',
  'src/labs/writing.ts',
  'src/guests/whole.ts',
  'src/sim/node/whole.ts',
]);

/** Folders in which types may still close a circle. No name is added here, only taken away. */
const TYPES_MAY_CIRCLE = new Set([
  'sim',
  'kernel',
  'hub',
  'guests',
  'cli',
  'shell',
  'tools',
  'node',
  'ui',
  'backend',
]);

const MODULES_MIN = 500;
const IMPORTS_MIN = 1000;

const folderOf = (file) => /^src\/([^/]+)\//.exec(file)?.[1];

/** What is wrong with an import, if anything. */
function judge(from, to) {
  if (isTest(from)) return undefined;
  const [own, other] = [folderOf(from), folderOf(to)];
  if (/\/testdata\/.*[.]tsx?$/.test(to)) return 'testdata is for tests';
  if (from.startsWith('src/') && !ENDS.test(from) && ENDS.test(to) && !to.startsWith('workers/'))
    return 'nobody imports the ends';
  if (own === other || other === undefined || !(other in MAY)) return undefined;
  if (own in MAY && !MAY[own].includes(other)) return `${own} may not import ${other}`;
  const isDoor = to === `src/${other}/index.ts` || DOORS.has(to);
  if (!isDoor && !/^(src\/headless|workers)\//.test(from))
    return `the door is src/${other}/index.ts`;
  return undefined;
}

/** Tarjan's strongly connected components, those of more than one module (or a self-import). */
function circles(graph) {
  const order = new Map();
  const low = new Map();
  const stack = [];
  const found = [];
  const walk = (module) => {
    order.set(module, order.size);
    low.set(module, order.get(module));
    stack.push(module);
    for (const next of graph.get(module)) {
      if (!order.has(next)) walk(next);
      if (stack.includes(next)) low.set(module, Math.min(low.get(module), low.get(next)));
    }
    if (low.get(module) !== order.get(module)) return;
    const members = stack.splice(stack.indexOf(module));
    if (members.length > 1 || graph.get(module).has(module)) found.push(members);
  };
  for (const module of graph.keys()) if (!order.has(module)) walk(module);
  return found;
}

/** Without what is not read as a module of the program. */
function closed(graph) {
  for (const targets of graph.values())
    for (const to of targets) if (!graph.has(to)) targets.delete(to);
  return graph;
}

const graph = new Map();
/** With the imports of types, which are gone when the program runs. */
const typed = new Map();
let read = 0;
let wrong = 0;
const complain = (text) => {
  wrong++;
  console.error(text);
};
for (const [from, imports] of readModules(['src', 'workers'])) {
  const targets = new Set();
  if (!/[.]test[.]tsx?$/.test(from)) {
    graph.set(from, targets);
    typed.set(from, new Set(imports.flatMap(({ to }) => to ?? [])));
  }
  read += imports.length;
  for (const { specifier, runs, to } of imports) {
    const verdict = to === undefined ? `nothing at ${specifier}` : judge(from, to);
    if (verdict) complain(`${from} -> ${to ?? specifier}: ${verdict}`);
    if (runs && to !== undefined) targets.add(to);
  }
}
for (const members of circles(closed(graph))) complain(`circle: ${members.join(', ')}`);
for (const members of circles(closed(typed))) {
  const text = `circle among types: ${members.join(', ')}`;
  if (!members.every((member) => TYPES_MAY_CIRCLE.has(folderOf(member)))) complain(text);
  else if (process.argv.includes('--types')) console.log(text);
}
if (graph.size < MODULES_MIN || read < IMPORTS_MIN)
  complain(`fewer than ${MODULES_MIN} modules or ${IMPORTS_MIN} imports were read`);
console.log(`${graph.size} modules, ${read} imports, ${wrong} against the rule`);
process.exitCode = wrong === 0 ? 0 : 1;
