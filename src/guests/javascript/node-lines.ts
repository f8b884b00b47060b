/**
 * What Node's own calls are called in stack traces, and the line of its text that it shows above an error
 * of its own. Their places are those of the images' versions, asked of the real programs.
 */
type Places = Readonly<Record<string, string>>;

/** Lines after the first of such a text, and the mark's place. */
const THROW = '  throw err;\n  ^\n';
const DEEP_THROW = '    throw err;\n    ^\n';

const EIGHTEEN: Places = {
  compile: 'node:internal/modules/cjs/loader:1256:14',
  extension: 'node:internal/modules/cjs/loader:1310:10',
  load: 'node:internal/modules/cjs/loader:1119:32',
  loadFile: 'node:internal/modules/cjs/loader:960:12',
  resolve: 'node:internal/modules/cjs/loader:1077:15',
  lookFor: 'node:internal/modules/cjs/loader:922:27',
  require: 'node:internal/modules/cjs/loader:1143:19',
  requireCall: 'node:internal/modules/cjs/helpers:119:18',
  runMain: 'node:internal/modules/run_main:86:12',
  main: 'node:internal/main/run_main_module:23:47',
  runModule: 'node:internal/modules/esm/module_job:194:25',
  syntax: 'node:internal/vm:73:18',
  wrap: 'node:internal/modules/cjs/loader:1178:20',
  compileText: 'node:internal/modules/cjs/loader:1220:27',
  emit: 'node:events:517:28',
  onceWrapper: 'node:events:631:28',
  listOnTimeout: 'node:internal/timers:569:17',
  processTimers: 'node:internal/timers:512:7',
  processImmediate: 'node:internal/timers:476:21',
  openSync: 'node:fs:603:3',
  readFileSync: 'node:fs:471:35',
  writeFileSync: 'node:fs:2324:35',
  appendFileSync: 'node:fs:2386:6',
  readdirSync: 'node:fs:1527:3',
  statSync: 'node:fs:1690:3',
  mkdirSync: 'node:fs:1398:3',
  unlinkSync: 'node:fs:1883:3',
  renameSync: 'node:fs:1042:3',
  accessSync: 'node:fs:262:3',
  copyFileSync: 'node:fs:2969:3',
  setupListenHandle: 'node:net:1817:16',
  listenInCluster: 'node:net:1865:12',
  listen: 'node:net:1953:7',
  afterConnect: 'node:net:1555:16',
  '!text': `node:internal/fs/utils:350\n${DEEP_THROW}`,
  '!open': `node:internal/fs/utils:350\n${DEEP_THROW}`,
  '!file': `node:internal/fs/utils:350\n${DEEP_THROW}`,
  '!module': `node:internal/modules/cjs/loader:1080\n${THROW}`,
  '!rejection': 'node:internal/process/promises:288\n',
  '!event': 'node:events:495\n',
};
const TWENTY: Places = {
  compile: 'node:internal/modules/cjs/loader:1241:14',
  extension: 'node:internal/modules/cjs/loader:1295:10',
  load: 'node:internal/modules/cjs/loader:1091:32',
  loadFile: 'node:internal/modules/cjs/loader:938:12',
  resolve: 'node:internal/modules/cjs/loader:1048:15',
  lookFor: 'node:internal/modules/cjs/loader:901:27',
  require: 'node:internal/modules/cjs/loader:1115:19',
  requireCall: 'node:internal/modules/helpers:130:18',
  runMain: 'node:internal/modules/run_main:83:12',
  main: 'node:internal/main/run_main_module:23:47',
  runModule: 'node:internal/modules/esm/module_job:217:25',
  importModule: 'node:internal/modules/esm/loader:316:24',
  loadModules: 'node:internal/process/esm_loader:34:7',
  mainPromise: 'node:internal/modules/run_main:66:12',
  syntax: 'node:internal/vm:73:18',
  wrap: 'node:internal/modules/cjs/loader:1153:20',
  compileText: 'node:internal/modules/cjs/loader:1205:27',
  emit: 'node:events:514:28',
  onceWrapper: 'node:events:628:28',
  listOnTimeout: 'node:internal/timers:573:17',
  processTimers: 'node:internal/timers:514:7',
  processImmediate: 'node:internal/timers:478:21',
  open: 'node:internal/fs/sync:78:18',
  openSync: 'node:fs:565:17',
  readFileSync: 'node:fs:445:35',
  writeFileSync: 'node:fs:2288:35',
  appendFileSync: 'node:fs:2350:6',
  readdirSync: 'node:fs:1513:3',
  stat: 'node:internal/fs/sync:58:25',
  statSync: 'node:fs:1669:17',
  mkdirSync: 'node:fs:1379:3',
  unlink: 'node:internal/fs/sync:93:18',
  unlinkSync: 'node:fs:1853:17',
  renameSync: 'node:fs:1023:3',
  access: 'node:internal/fs/sync:42:11',
  accessSync: 'node:fs:246:10',
  copyFile: 'node:internal/fs/sync:49:11',
  copyFileSync: 'node:fs:2949:10',
  setupListenHandle: 'node:net:1872:16',
  listenInCluster: 'node:net:1920:12',
  listen: 'node:net:2008:7',
  afterConnect: 'node:net:1595:16',
  readFileUtf8: 'node:internal/fs/sync:25:18',
  readFileAfterOpen: 'node:fs:295:13',
  readFileAfterClose: 'node:internal/fs/read/context:68:3',
  readText: 'node:fs:441:19',
  '!text':
    'node:internal/fs/sync:25\n  return binding.readFileUtf8(path, stringToFlags(flag));\n                 ^\n',
  '!open': 'node:internal/fs/sync:78\n  return binding.openSync(\n                 ^\n',
  '!file': `node:internal/fs/utils:353\n${DEEP_THROW}`,
  '!module': `node:internal/modules/cjs/loader:1051\n${THROW}`,
  '!rejection': 'node:internal/process/promises:289\n',
  '!event': 'node:events:492\n',
};
/** Those of ES modules are not known, and are Node 20's. */
const TWENTY_ONE: Places = {
  ...TWENTY,
  compile: 'node:internal/modules/cjs/loader:1376:14',
  extension: 'node:internal/modules/cjs/loader:1435:10',
  load: 'node:internal/modules/cjs/loader:1207:32',
  loadFile: 'node:internal/modules/cjs/loader:1023:12',
  resolve: 'node:internal/modules/cjs/loader:1144:15',
  lookFor: 'node:internal/modules/cjs/loader:985:27',
  require: 'node:internal/modules/cjs/loader:1235:19',
  requireCall: 'node:internal/modules/helpers:176:18',
  runMain: 'node:internal/modules/run_main:135:12',
  main: 'node:internal/main/run_main_module:28:49',
  syntax: 'node:internal/vm:77:18',
  wrap: 'node:internal/modules/cjs/loader:1288:20',
  compileText: 'node:internal/modules/cjs/loader:1340:27',
  emit: 'node:events:515:28',
  onceWrapper: 'node:events:629:28',
  open: '',
  stat: '',
  unlink: '',
  access: '',
  copyFile: '',
  openSync: 'node:fs:581:18',
  readFileSync: 'node:fs:457:35',
  writeFileSync: 'node:fs:2344:35',
  appendFileSync: 'node:fs:2410:6',
  readdirSync: 'node:fs:1516:26',
  statSync: 'node:fs:1678:25',
  mkdirSync: 'node:fs:1382:26',
  unlinkSync: 'node:fs:1870:18',
  renameSync: 'node:fs:1033:11',
  accessSync: 'node:fs:249:11',
  copyFileSync: 'node:fs:3005:11',
  readFileUtf8: '',
  readText: 'node:fs:453:20',
  '!text':
    'node:fs:453\n    return binding.readFileUtf8(path, stringToFlags(options.flag));\n                   ^\n',
  '!open': 'node:fs:581\n  return binding.open(\n                 ^\n',
  '!module': `node:internal/modules/cjs/loader:1147\n${THROW}`,
  '!event': 'node:events:493\n',
};

export interface NodeLines {
  readonly places: Places;
  /** Below the text of the program's first file, and of one that another requires. */
  readonly main: readonly string[];
  readonly required: readonly string[];
  readonly missing: readonly string[];
  readonly syntax: readonly string[];
  readonly readText: readonly string[];
  readonly tick: readonly string[];
  readonly ticks: readonly string[];
  readonly microtask: readonly string[];
  readonly timeout: readonly string[];
  readonly immediate: readonly string[];
  readonly evaluated: readonly string[];
  /** Below the text of an ES module. */
  readonly module: readonly string[];
}

/** Of `node -e`. */
const EVALUATED = [
  'Script.runInThisContext (node:vm:122:12)',
  'Object.runInThisContext (node:vm:296:38)',
  'node:internal/process/execution:83:21',
  '[eval]-wrapper:6:24',
  'runScript (node:internal/process/execution:82:62)',
  'evalScript (node:internal/process/execution:104:10)',
  'node:internal/main/eval_string:50:3',
];

/** What runs an ES module; Node 18 shows only the first. */
const MODULE = [
  ['ModuleJob.run', 'runModule'],
  ['async ModuleLoader.import', 'importModule'],
  ['async loadESM', 'loadModules'],
  ['async handleMainPromise', 'mainPromise'],
] as const;

/** `readFileSync` of a text. */
function readLines(places: Places): string[] {
  const { readFileUtf8 = '', readText, openSync, readFileSync } = places;
  if (readText === undefined)
    return [`Object.openSync (${openSync!})`, `Object.readFileSync (${readFileSync!})`];
  const own = readFileUtf8 === '' ? [] : [`Object.readFileUtf8 (${readFileUtf8})`];
  return [...own, `Object.readFileSync (${readText})`];
}

function linesOf(places: Places): NodeLines {
  const line = (name: string, key: string) => `${name} (${places[key]!})`;
  const loaded = [
    line('Module._compile', 'compile'),
    line('Module._extensions..js', 'extension'),
    line('Module.load', 'load'),
    line('Module._load', 'loadFile'),
  ];
  const run = [line('Function.executeUserEntryPoint [as runMain]', 'runMain'), places['main']!];
  const required = [line('Module.require', 'require'), line('require', 'requireCall')];
  const ticks = 'process.processTicksAndRejections (node:internal/process/task_queues:95:5)';
  return Object.freeze({
    places,
    main: Object.freeze([...loaded, ...run]),
    required: Object.freeze([...loaded, ...required]),
    missing: Object.freeze([
      line('Module._resolveFilename', 'resolve'),
      line('Module._load', 'lookFor'),
      ...required,
    ]),
    syntax: Object.freeze([
      line('internalCompileFunction', 'syntax'),
      line('wrapSafe', 'wrap'),
      line('Module._compile', 'compileText'),
    ]),
    readText: Object.freeze(readLines(places)),
    tick: Object.freeze([ticks.replace('95:5', '77:11')]),
    ticks: Object.freeze([ticks]),
    microtask: Object.freeze([
      'node:internal/process/task_queues:140:7',
      'AsyncResource.runInAsyncScope (node:async_hooks:206:9)',
      'AsyncResource.runMicrotask (node:internal/process/task_queues:137:8)',
      ticks,
    ]),
    timeout: Object.freeze([
      line('listOnTimeout', 'listOnTimeout'),
      line('process.processTimers', 'processTimers'),
    ]),
    immediate: Object.freeze([line('process.processImmediate', 'processImmediate')]),
    evaluated: Object.freeze(EVALUATED),
    module: Object.freeze(
      MODULE.filter(([, key]) => key in places).map(([name, key]) => line(name, key)),
    ),
  });
}
const OF_18 = linesOf(EIGHTEEN);
const OF_20 = linesOf(TWENTY);
const OF_21 = linesOf(TWENTY_ONE);

export function nodeLines(version: string): NodeLines {
  if (version.startsWith('18.')) return OF_18;
  return version.startsWith('21.') ? OF_21 : OF_20;
}

/** The place of a function of Node's library that shows up in traces. */
export const placeIn = ({ places }: NodeLines, name: string): string | undefined =>
  Object.hasOwn(places, name) && places[name] !== '' ? places[name] : undefined;

/** The trace of a syntax error before Node 15, whose own files had other names. The places are Node 12.22's. */
export function oldSyntaxLines(node: number, how: unknown): string[] | undefined {
  if (!(node < 1500)) return undefined;
  const loader = (name: string, place: string) =>
    `${name} (internal/modules/cjs/loader.js:${place})`;
  if (how === undefined)
    return [
      'new Script (vm.js:88:7)',
      'createScript (vm.js:261:10)',
      'Object.runInThisContext (vm.js:309:10)',
      'Object.<anonymous> ([eval]-wrapper:10:26)',
      loader('Module._compile', '999:30'),
      'evalScript (internal/process/execution.js:94:25)',
      'internal/main/eval_string.js:23:3',
    ];
  const main = [
    'Function.executeUserEntryPoint [as runMain] (internal/modules/run_main.js:60:12)',
    'internal/main/run_main_module.js:17:47',
  ];
  const required = [
    loader('Module.require', '887:19'),
    'require (internal/modules/cjs/helpers.js:74:18)',
  ];
  return [
    loader('wrapSafe', '915:16'),
    loader('Module._compile', '963:27'),
    loader('Object.Module._extensions..js', '1027:10'),
    loader('Module.load', '863:32'),
    loader('Function.Module._load', '708:14'),
    ...(how === 'main' ? main : required),
  ];
}
