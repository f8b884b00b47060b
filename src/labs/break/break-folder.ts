/** The way from a folder to a verdict, on a cluster of its own: build, start and search. */
import { isTypeCheckNote, notesOf, TRIAL_LIMITS } from '../../api';
import type { ContainerDetails, StoreProblem } from '../../api';
import { NEWEST, versionNamed } from '../../api/versions';
import type { Sandbox } from '../../host';
import { formatList, t, translated } from '../../i18n';
import { SECOND_US, decodeUtf8 } from '../../lib/base';
import { dirOf } from '../../lib/go-compat';
import type { Pool } from '../../model/try';
import { nodeName } from '../../sim/loop/scenario';
import { stripControls } from '../../sim/script';
import { replicasOf } from '../search/goal';
import { breakStore } from '../search/search';
import type { SearchOptions, SearchProgress, SearchResult } from '../search/search';
import { BUILD, FOLDER, LOGS, STORE, linkCommand, startCommands } from './commands';
import type { StoreSettings } from './settings';

export interface StoreFile {
  /** Relative to the folder. */
  readonly path: string;
  readonly data: Uint8Array;
  /** A link's `data` is its target. */
  readonly mode: number | 'link';
}

export type FolderProgress = SearchProgress | { readonly kind: 'building' | 'deploying' };

interface Options extends Pick<SearchOptions, 'seed' | 'trialCount' | 'signal'> {
  readonly pool: Pool;
  readonly onProgress?: (progress: FolderProgress) => void;
}

/** `port` is undefined if it was the image's to name, and there is no image. */
type FolderResult = SearchResult & { readonly port?: number | undefined };

const FIRST = nodeName(1);
const DOCKERFILE = /(^|\/)[Dd]ockerfile$/;
const BUILD_US = 900 * SECOND_US;
/** If an image exposes several ports, or none, the store's is the first of these that fits. */
const USUAL_PORTS = [8000, 8080, 80];
const MAX_FOLDERS = 5;
const OUTPUT_LINES = 20;
const MAX_LINE_LENGTH = 400;

export async function breakFolder(
  files: readonly StoreFile[],
  settings: StoreSettings,
  options: Options,
): Promise<FolderResult> {
  const { pool, signal } = options;
  const folders = files.flatMap(({ path }) => (DOCKERFILE.test(path) ? dirOf(path) : []));
  if (!folders.includes('.')) return undeployed(noDockerfileText(folders));
  options.onProgress?.({ kind: 'building' });
  const engineVersion = versionNamed(NEWEST)!;
  const sandbox = await pool.open({ nodes: settings.replicas, engineVersion });
  const close = () => void sandbox.close();
  signal?.addEventListener('abort', close);
  try {
    signal?.throwIfAborted();
    return await buildAndBreak(sandbox, files, settings, options);
  } finally {
    signal?.removeEventListener('abort', close);
    await sandbox.close();
  }
}

function noDockerfileText(folders: readonly string[]): string {
  const list = formatList(folders.slice(0, MAX_FOLDERS));
  return folders.length === 0
    ? t`The folder has no Dockerfile.`
    : t`The folder has no Dockerfile of its own. Try a folder in it: ${list}.`;
}

/** The end of a command's output. */
const tailOf = (output: string) =>
  stripControls(output)
    .trimEnd()
    .split('\n')
    .slice(-OUTPUT_LINES)
    .map((line) => line.slice(0, MAX_LINE_LENGTH))
    .join('\n');

const undeployed = (reason: string, output = '') =>
  ({ kind: 'not-ready', problem: { kind: 'undeployed', reason }, output: tailOf(output) }) as const;

async function inspect<T>(sandbox: Sandbox, node: string, type: 'images' | 'containers') {
  const { answers } = await sandbox.step({ looks: [{ node, path: `/${type}/${STORE}/json` }] });
  return JSON.parse(decodeUtf8(answers![0]!.body)) as T;
}

function build(sandbox: Sandbox, files: readonly StoreFile[]) {
  const placed = files.map((file) => ({ ...file, node: FIRST, path: `${FOLDER}/${file.path}` }));
  const links = placed.flatMap(({ path, data, mode }) =>
    mode === 'link' ? linkCommand(decodeUtf8(data), path) : [],
  );
  return sandbox.step({
    files: placed.flatMap(({ mode, ...file }) => (mode === 'link' ? [] : { ...file, mode })),
    commands: [...links, BUILD].map((command) => ({ node: FIRST, command, limitUs: BUILD_US })),
  });
}

function exposedPort({ ExposedPorts }: ContainerDetails['Config']): number {
  const ports = Object.keys(ExposedPorts ?? {}).flatMap((each) =>
    each.endsWith('/udp') ? [] : parseInt(each),
  );
  return USUAL_PORTS.find((each) => ports.length === 0 || ports.includes(each)) ?? ports[0]!;
}

async function buildAndBreak(
  sandbox: Sandbox,
  files: readonly StoreFile[],
  settings: StoreSettings,
  options: Options,
): Promise<FolderResult> {
  const built = await build(sandbox, files);
  if (built.error !== undefined) return undeployed(t`The image didn't build.`, built.error);
  const { Config } = await inspect<Pick<ContainerDetails, 'Config'>>(sandbox, FIRST, 'images');
  const { promise, api, replicas, port = exposedPort(Config) } = settings;
  options.onProgress?.({ kind: 'deploying' });
  let state = await sandbox.step({ commands: startCommands(settings, port) });
  if (state.error !== undefined)
    return { ...undeployed(t`A replica didn't start.`, state.error), port };
  // A replica may exit until its peers are up.
  const deadline = state.now + TRIAL_LIMITS.recoveryUs;
  while (replicasOf(state.report.screens, port).length < replicas && state.now < deadline)
    state = await sandbox.step({ forUs: SECOND_US });
  const { screens } = state.report;
  const running = replicasOf(screens, port).map(({ node }) => node);
  const stopped = Object.keys(screens).find((node) => !running.includes(node));
  const open = () => ({ step: sandbox.step.bind(sandbox), close: () => Promise.resolve() });
  const result: SearchResult = stopped
    ? { kind: 'not-ready', problem: { kind: 'not-restarted', node: stopped } }
    : await breakStore({ port, promise, api, trials: [] }, { ...options, screens, open });
  if (result.kind !== 'not-ready') return { ...result, port };
  return { ...(await explained(sandbox, result.problem, notesOf(Config))), port };
}

/** Adds what the replica printed, and prefers the cause to its symptom. */
async function explained(sandbox: Sandbox, problem: StoreProblem, notes: readonly string[]) {
  const { node = FIRST } = 'request' in problem ? problem.request : { node: FIRST, ...problem };
  const { stdout } = await sandbox.step({ commands: [{ node: node || FIRST, command: LOGS }] });
  const symptom = { kind: 'not-ready', problem, output: tailOf(stdout) } as const;
  if (problem.kind === 'not-simulated') return symptom;
  const missing = notes.filter((note) => !isTypeCheckNote(note)).map(translated);
  if (missing.length > 0)
    return {
      ...symptom,
      problem: { kind: 'not-simulated', node, text: missing.join('; ') },
    } as const;
  const { RestartCount } = await inspect<ContainerDetails>(sandbox, node, 'containers');
  const isDown = problem.kind !== 'bad-answer' || problem.request.failure === 'refused';
  return RestartCount > 0 && isDown
    ? undeployed(t`The replica on ${node} keeps exiting.`, stdout)
    : symptom;
}
