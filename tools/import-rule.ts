/** The import rule: imports only go down the layers (layers.ts), and enter a module through its entry points. */
import {
  ENTRY_POINTS,
  FOLDER_ORDER,
  MODULES,
  TOOL_GROUPS,
  groupOf,
  layerOf,
  moduleOf,
} from './layers.ts';

/** Tests and their fixtures may import anything. */
export const isTest = (file: string): boolean => /[.]test[.]tsx?$|\/testdata\//.test(file);

/**
 * Whether a group (a top-level folder of `src`) is divided into modules. Such a group has no files of its
 * own.
 */
const isDivided = (group: string) =>
  !Object.hasOwn(MODULES, group) && Object.keys(MODULES).some((name) => groupOf(name) === group);

/** The keys of `FOLDER_ORDER` that contain a file. The page's start script counts as an entry point of `ui`. */
const orderedParents = (file: string) =>
  Object.keys(FOLDER_ORDER).filter(
    (parent) => file.startsWith(`src/${parent}/`) || parent === moduleOf(file),
  );

/** A file's place in the order of `parent`, or -1 in an unlisted subfolder. */
function rankIn(parent: string, file: string): number {
  const order = FOLDER_ORDER[parent]!;
  const [folder = '', ...rest] = file.slice(`src/${parent}/`.length).split('/');
  return rest.length === 0 ? order.length : order.indexOf(folder);
}

/** Why an import breaks `FOLDER_ORDER`, or undefined if it doesn't. */
function orderViolation(from: string, to: string): string | undefined {
  const shared = orderedParents(from).filter((parent) => orderedParents(to).includes(parent));
  const broken = shared.find((parent) => rankIn(parent, to) > rankIn(parent, from));
  return broken && `a folder of ${broken} may import only the folders before it in FOLDER_ORDER`;
}

/** Returns an error message if a source file belongs to no architecture layer, and undefined otherwise. */
export function misplacement(file: string): string | undefined {
  if (isTest(file) || file.startsWith('workers/') || /^src\/\w+[.]canary[.]ts$/.test(file))
    return undefined;
  const module = moduleOf(file);
  const isUnlisted = orderedParents(file).some((parent) => rankIn(parent, file) < 0);
  return module === undefined || isDivided(module) || isUnlisted
    ? 'it is not in any module listed in tools/layers.ts'
    : undefined;
}

/** The types of the host's raw state, and the functions that interpret it. */
const RAW_NAMES = [
  'NodeScreen',
  'NodeState',
  'LinkState',
  'ClusterUpdate',
  'ClusterReport',
  'RawUpdate',
  'modelOf',
  'leaderOf',
  'clusterOf',
  'publishedPorts',
  '*',
];
const RAW_SOURCES = /^src\/(api|host|model|labs)\/index[.]ts$/;

/** Only ui/state sees raw state. The guide and embeds may pass it on to check sentences. */
function readsRawState(from: string, to: string, names: readonly string[]): boolean {
  if (from.startsWith('src/ui/state/')) return false;
  if (to === 'src/ui/state/host-report.ts') return true;
  const isForChecks = to === 'src/ui/state/check-view.ts' || names.includes('LabView');
  if (isForChecks && !/^src\/ui\/(guide|embed)\//.test(from)) return true;
  return RAW_SOURCES.test(to) && names.some((name) => RAW_NAMES.includes(name));
}

/** Why an import breaks the rule, or undefined if it doesn't. */
export function violation(
  from: string,
  to: string,
  names: readonly string[] = [],
): string | undefined {
  if (isTest(from)) return undefined;
  if (/\/testdata\/.*[.]tsx?$/.test(to)) return 'testdata is only for tests';
  const outOfOrder = orderViolation(from, to);
  if (outOfOrder) return outOfOrder;
  const own = moduleOf(from);
  const other = moduleOf(to);
  if (own === 'ui' && readsRawState(from, to, names))
    return "a view may not read the host's raw state: use the model's facts (useModel)";
  if (own === other || other === undefined) return undefined;
  if (own === undefined)
    return layerOf(other) > layerOf('host') ? `a worker may not import ${other}` : undefined;
  const isAllowed = MODULES[own]?.includes(other) ?? layerOf(other) < layerOf(own);
  if (!isAllowed) return `${own} may not import ${other}`;
  if (TOOL_GROUPS.includes(own) || to === `src/${other}/index.ts` || ENTRY_POINTS.includes(to))
    return undefined;
  return `import it through src/${other}/index.ts`;
}
