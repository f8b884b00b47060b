/**
 * The layers of the source tree. The import check, the style test and the script that names a simulator build
 * all use this definition. ARCHITECTURE.md describes what each module does.
 */

/**
 * The layers from the bottom up, each a list of groups (top-level folders of `src`, and `tools`). Groups in the
 * same layer don't import each other.
 */
export const LAYERS: readonly (readonly string[])[] = [
  ['lib'],
  ['api'],
  ['cluster', 'linux'],
  ['docker'],
  ['guests'],
  ['sim'],
  ['host'],
  ['i18n'],
  ['model'],
  ['labs'],
  ['ui', 'backend'],
  ['bin'],
  ['testing'],
  ['tools'],
];

/**
 * For each of these folders of `src`, its subfolders from the bottom up. Each may import only those before it.
 * Files directly in the folder are its entry points, and rank above all subfolders.
 */
export const FOLDER_ORDER: Readonly<Record<string, readonly string[]>> = {
  host: [
    'platform',
    'packs',
    'sources',
    'protocol',
    'fleet',
    'updates',
    'run',
    'older',
    'copies',
    'driver',
    'client',
    'connections',
    'node',
    'inline',
  ],
  labs: [
    'files',
    'folders',
    'safety',
    'search',
    'break',
    'commands',
    'lab',
    'checks',
    'format',
    'progress',
    'built-in',
    'demos',
    'import',
    'variants',
    'released',
    'translation',
    'authoring',
    'verdicts',
    'effects',
    'guide',
    'advice',
    'slips',
    'ways',
    'class',
    'gradebook',
  ],
  ui: [
    'kit',
    'state',
    'errors',
    'terminal',
    'lab-state',
    'views',
    'guide',
    'runs',
    'workspace',
    'demos',
    'catalog',
    'sharing',
    'class',
    'app',
    'embed',
  ],
  'ui/views': [
    'words',
    'parts',
    'focus',
    'why',
    'browser',
    'marks',
    'settings',
    'load',
    'menu',
    'faults',
    'swarm',
    'spread',
    'navigation',
    'board',
    'protocol',
    'large',
    'raft',
    'gossip',
    'experiments',
    'beyond',
    'layers',
    'processes',
    'compose',
    'request',
    'app',
    'services',
    'traffic',
    'host',
    'overview',
    'inspector',
    'diagram',
    'what-if',
  ],
};

const GROUPS = LAYERS.flat();
const groupsUpTo = (last: string) => GROUPS.slice(0, GROUPS.indexOf(last) + 1);

/**
 * The folders of `src` that must be deterministic: no clock, shared randomness, promises, or math that differs
 * between JavaScript engines.
 */
export const PURE_GROUPS = groupsUpTo('sim');
/** The groups of modules (top-level folders in src/) that the simulator's workers are built from. */
export const SIMULATOR_GROUPS = groupsUpTo('host');
/** Groups that may import any file in lower layers. All others must use a module's entry points. */
export const TOOL_GROUPS = ['bin', 'testing', 'tools'];

const BASE = 'lib/base';
const GO = 'lib/go-compat';
const PKI = 'lib/pki';
const API = 'api';
const VERSIONS = 'api/versions';
const RAFT = 'cluster/raft';
const GOSSIP = 'cluster/gossip';
const SWARM = 'cluster/swarm';
const KERNEL = 'linux/kernel';
const SHELL = 'linux/shell';
const TOOLS = 'linux/tools';
const CONTENT = 'docker/content';
const HUB = 'docker/hub';
const ENGINE = 'docker/engine';
const CLI = 'docker/cli';
const LOOP = 'sim/loop';
const NODE = 'sim/node';
const EXPERIMENTS = 'sim/experiments';
const CONDITIONS = 'sim/conditions';
const SCRIPT = 'sim/script';

/**
 * The import rule at module level: for each module, the modules that it may import. Groups not listed here
 * may import every layer below them.
 */
export const MODULES: Readonly<Record<string, readonly string[]>> = {
  [BASE]: [],
  [GO]: [BASE],
  [PKI]: [BASE],
  [VERSIONS]: [BASE, GO],
  [API]: [BASE, GO, VERSIONS],
  [RAFT]: [BASE],
  [GOSSIP]: [BASE],
  [SWARM]: [BASE, GO, PKI, VERSIONS, API],
  [KERNEL]: [BASE, API],
  [SHELL]: [BASE, API, KERNEL],
  [TOOLS]: [BASE, GO, PKI, VERSIONS, API, KERNEL, SHELL],
  [CONTENT]: [BASE, GO, API, KERNEL],
  [HUB]: [BASE, GO, API, CONTENT],
  [ENGINE]: [BASE, GO, PKI, VERSIONS, API, KERNEL, CONTENT, HUB],
  [CLI]: [BASE, GO, PKI, VERSIONS, API, KERNEL],
  guests: [BASE, GO, PKI, API, KERNEL, CONTENT, HUB],
  [CONDITIONS]: [BASE, API],
  [SCRIPT]: [BASE, API, CONDITIONS],
  [LOOP]: [BASE, VERSIONS, API, CONDITIONS, SCRIPT],
  [EXPERIMENTS]: [BASE, API, RAFT, GOSSIP, LOOP],
  [NODE]: [BASE, GO, PKI, VERSIONS, API, RAFT, GOSSIP, SWARM, KERNEL, TOOLS, ENGINE, CLI, 'guests'],
  host: [BASE, API, CONDITIONS, SCRIPT, LOOP, NODE],
  i18n: [BASE],
  model: [BASE, GO, VERSIONS, API, SHELL, CLI, CONDITIONS, LOOP, EXPERIMENTS, 'host', 'i18n'],
  labs: [
    BASE,
    GO,
    VERSIONS,
    API,
    SHELL,
    ENGINE,
    CLI,
    CONDITIONS,
    SCRIPT,
    LOOP,
    EXPERIMENTS,
    'host',
    'i18n',
    'model',
  ],
  ui: [BASE, GO, VERSIONS, API, SHELL, CONTENT, EXPERIMENTS, 'host', 'i18n', 'model', 'labs'],
};

/**
 * Entry points in addition to each module's `index.ts`. They keep large code out of bundles that don't need
 * it.
 */
export const ENTRY_POINTS: readonly string[] = [
  'src/api/debian-packages.ts',
  'src/cluster/swarm/control/objection.ts',
  'src/docker/cli/commands/container/run-flags.ts',
  'src/docker/cli/compose/loader.ts',
  'src/docker/cli/stack/loader.ts',
  'src/docker/engine/build/dockerfile/dockerfile.ts',
  'src/docker/engine/containers/objection.ts',
  'src/host/create.ts',
  'src/host/node/compact-files.ts',
  'src/host/node/snapshots.ts',
  'src/host/node/write-file.ts',
  'src/host/objections.ts',
  'src/host/platform/text-file.ts',
  'src/host/run/play-script.ts',
  'src/host/sources/github.ts',
  'src/host/sources/outside.ts',
  'src/host/sources/snapshots.ts',
  'src/host/watched-host.ts',
  'src/i18n/catalog.ts',
  'src/i18n/po.ts',
  'src/i18n/pseudo.ts',
  'src/i18n/standalone.ts',
  'src/i18n/verify.ts',
  'src/i18n/words.ts',
  'src/labs/advice/index.ts',
  'src/labs/checks/drill-cause.ts',
  'src/labs/checks/drills.ts',
  'src/labs/authoring/needs.ts',
  'src/labs/break/index.ts',
  'src/labs/built-in/catalog-index.ts',
  'src/labs/built-in/lab-card.ts',
  'src/labs/built-in/puzzle-labs.ts',
  'src/labs/built-in/real-limits.ts',
  'src/labs/checks/survival-runs.ts',
  'src/labs/class/graded.ts',
  'src/labs/class/index.ts',
  'src/labs/class/lab-report.ts',
  'src/labs/commands/lesson-words.ts',
  'src/labs/demos/play-figure.ts',
  'src/labs/effects/stored.ts',
  'src/labs/files/index.ts',
  'src/labs/folders/index.ts',
  'src/labs/format/check.ts',
  'src/labs/format/course.ts',
  'src/labs/format/fences.ts',
  'src/labs/format/talk-script.ts',
  'src/labs/gradebook/index.ts',
  'src/labs/guide/index.ts',
  'src/labs/guide/telling.ts',
  'src/labs/import/index.ts',
  'src/labs/markdown.ts',
  'src/labs/progress/released-steps.ts',
  'src/labs/released/index.ts',
  'src/labs/search/goal.ts',
  'src/labs/search/index.ts',
  'src/labs/texts.ts',
  'src/labs/translation/check-words.ts',
  'src/labs/translation/review.ts',
  'src/labs/variants/terms.ts',
  'src/labs/verdicts/index.ts',
  'src/labs/writing.ts',
  'src/linux/shell/syntax/script-commands.ts',
  // The demos' compiler needs this without the simulator, which imports the compiled demos.
  'src/model/app-map/index.ts',
  'src/model/cluster/answer-times.ts',
  'src/model/cluster/load.ts',
  'src/model/cluster/share.ts',
  'src/model/commands/facts.ts',
  'src/model/build-preview/index.ts',
  'src/model/secrets/index.ts',
  'src/model/stack/index.ts',
  'src/model/stack/paths.ts',
  'src/model/story/index.ts',
  'src/model/host/image-archive.ts',
  'src/model/host/index.ts',
  'src/model/host/settings.ts',
  'src/model/host/topics.ts',
  'src/model/messages/words.ts',
  'src/model/puzzles/index.ts',
  'src/model/scene/fork.ts',
  'src/model/scene/layers.ts',
  'src/model/scene/load.ts',
  'src/model/scene/outage-cause.ts',
  'src/model/scene/scene.ts',
  'src/model/try/index.ts',
  'src/model/try/pool.ts',
  'src/model/try/survival.ts',
  'src/model/try/words.ts',
  'src/model/waterfall/index.ts',
  'src/model/why/index.ts',
  'src/model/why/mistakes/index.ts',
  'src/model/why/saved.ts',
  'src/model/why/subject.ts',
  'src/guests/whole.ts',
  'src/sim/conditions/view.ts',
  'src/sim/experiments/puzzles/catalog.ts',
  'src/sim/experiments/puzzles/index.ts',
  'src/sim/loop/chaos/help.ts',
  'src/sim/loop/demos/catalog.ts',
  'src/sim/loop/demos/demo.ts',
  'src/sim/loop/saved-run.ts',
  'src/sim/loop/scenario.ts',
  'src/sim/loop/demos/script.ts',
  'src/sim/node/objections.ts',
  'src/sim/node/whole.ts',
  'src/sim/script/actions.ts',
  'src/sim/script/player.ts',
  'src/sim/script/prompt.ts',
  'src/sim/script/values.ts',
  'src/sim/script/words.ts',
];

/** Modules in which type imports still form cycles. Don't add to this list: break the new cycle instead. */
export const TYPE_CYCLES_ALLOWED = [
  LOOP,
  NODE,
  KERNEL,
  SHELL,
  TOOLS,
  HUB,
  CLI,
  'guests',
  'ui',
  'backend',
];

/** The module of a file, given by its path from the project's root. Undefined outside the layers. */
export function moduleOf(file: string): string | undefined {
  if (file === 'src/main.tsx') return 'ui';
  if (file.startsWith('tools/')) return 'tools';
  const [top, group = '', folder] = file.split('/');
  if (top !== 'src' || !GROUPS.includes(group)) return undefined;
  return Object.hasOwn(MODULES, `${group}/${folder}`) ? `${group}/${folder}` : group;
}

export const groupOf = (module: string): string => module.split('/')[0]!;
export const layerOf = (module: string): number =>
  LAYERS.findIndex((layer) => layer.includes(groupOf(module)));
