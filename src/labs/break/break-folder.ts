/** The way from a folder to a verdict, on a cluster of its own: build, start and search. */
import {
  isTypeCheckNote,
  notesInNotice,
  notesOf,
  PLACEHOLDER_OFFER,
  TRIAL_LIMITS,
} from '../../api/index.ts';
import type { ContainerDetails, Evidence, StoreProblem } from '../../api/index.ts';
import { NEWEST, versionNamed } from '../../api/versions/index.ts';
import type { Sandbox, SandboxState } from '../../host/index.ts';
import { formatList, t, translated } from '../../i18n/index.ts';
import { SECOND_US, decodeUtf8 } from '../../lib/base/index.ts';
import { dirOf } from '../../lib/go-compat/index.ts';
import type { Pool } from '../../model/try/index.ts';
import { nodeName } from '../../sim/loop/scenario.ts';
import { stripControls } from '../../sim/script/index.ts';
import { replicasOf } from '../search/goal.ts';
import { breakStore } from '../search/search.ts';
import type { SearchOptions, SearchProgress, SearchResult } from '../search/search.ts';
import { BUILD, FOLDER, LOGS, STORE, linkCommand, startCommands } from './commands.ts';
import type { StoreSettings } from './settings.ts';

export interface StoreFile {
  /** Relative to the folder. */
  readonly path: string;
  readonly data: Uint8Array;
  /** A link's `data` is its target. */
  readonly mode: number | 'link';
}

export type FolderProgress = SearchProgress | { readonly kind: 'building' | 'launching' };

interface Options extends Pick<SearchOptions, 'seed' | 'trialCount' | 'signal'> {
  readonly pool: Pool;
  readonly onProgress?: (progress: FolderProgress) => void;
}

/** `port` is undefined if it was the image's to name, and there is no image. */
type FolderResult = SearchResult & { readonly port?: number | undefined };

const FIRST = nodeName(1);
const DOCKERFILE = /(^|\/)[Dd]ockerfile$/;
const LAYER_PROGRESS = /^#\d+ (extracting )?sha256:.*\n/gm;
const BUILD_US = 300 * SECOND_US;
/** If an image exposes several ports, or none, the store's is the first of these that fits. */
const USUAL_PORTS = [8000, 8080, 80];
const EVIDENCE = '/xray/evidence';
const MAX_NAMED = 5;
const OUTPUT_LINES = 20;
const MAX_LINE_LENGTH = 400;

export async function breakFolder(
  files: readonly StoreFile[],
  settings: StoreSettings,
  options: Options,
): Promise<FolderResult> {
  const { pool, signal } = options;
  signal?.throwIfAborted();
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
  const list = formatList(folders.slice(0, MAX_NAMED));
  return folders.length === 0
    ? t`The folder has no Dockerfile.`
    : t`The folder has no Dockerfile of its own. Try a folder in it: ${list}.`;
}

/** The end of a command's output. A replica that restarts repeats its lines. */
const tailOf = (output: string) =>
  stripControls(output)
    .trimEnd()
    .split('\n')
    .filter((line, i, lines) => line !== lines[i - 1])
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
    looks: [{ node: FIRST, path: EVIDENCE }],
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
  if (built.error !== undefined) {
    const seconds = BUILD_US / SECOND_US;
    const sentence =
      built.now < BUILD_US
        ? t`The image didn't build.`
        : t`The build didn't finish within ${seconds} seconds.`;
    return undeployed(withGaps(sentence, gapsOf(built)), built.error.replace(LAYER_PROGRESS, ''));
  }
  const { Config } = await inspect<Pick<ContainerDetails, 'Config'>>(sandbox, FIRST, 'images');
  const { promise, api, replicas, port = exposedPort(Config) } = settings;
  options.onProgress?.({ kind: 'launching' });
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
  const notes = notesOf(Config).filter((note) => !isTypeCheckNote(note));
  const gaps = notes.length > 0 ? gapsOf(built) || notes.join('; ') : '';
  return { ...(await explained(sandbox, result.problem, gaps)), port };
}

/** The things that a build met and Drydock doesn't simulate. A notice's offer of placeholders needs a terminal. */
function gapsOf({ answers, notices = [] }: SandboxState): string {
  const evidence = JSON.parse(decodeUtf8(answers![0]!.body)) as Evidence[];
  const texts = [
    ...evidence.flatMap(({ fact }) => (fact.kind === 'not-simulated' ? translated(fact.text) : [])),
    ...notices
      .filter((notice) => !notesInNotice(notice))
      .map(({ subject, text }) => `${subject}: ${text.replace(PLACEHOLDER_OFFER, '').trim()}`),
  ];
  return [...new Set(texts)]
    .filter((text) => !isTypeCheckNote(text))
    .slice(0, MAX_NAMED)
    .join('; ');
}

/** Adds what the replica printed, and prefers a cause to its symptom. `gaps` are what the image lacks. */
async function explained(sandbox: Sandbox, problem: StoreProblem, gaps: string) {
  const named = 'request' in problem ? problem.request : { node: '', ...problem };
  const node = named.node || FIRST;
  const { stdout } = await sandbox.step({ commands: [{ node, command: LOGS }] });
  const symptom = { kind: 'not-ready', problem, output: tailOf(stdout) } as const;
  if (gaps) return { ...symptom, problem: { kind: 'not-simulated', node, text: gaps } } as const;
  const { RestartCount } = await inspect<ContainerDetails>(sandbox, node, 'containers');
  const isDown =
    problem.kind === 'not-restarted' ||
    (problem.kind === 'bad-answer' && problem.request.failure === 'refused');
  if (!isDown || RestartCount === 0) return symptom;
  const refusal = gapsOf(await sandbox.step({ looks: [{ node, path: EVIDENCE }] }));
  return undeployed(withGaps(t`The replica on ${node} keeps exiting.`, refusal), stdout);
}

const withGaps = (sentence: string, gaps: string) =>
  gaps ? `${sentence} ${t`It met something that Drydock doesn't simulate: ${gaps}`}` : sentence;
