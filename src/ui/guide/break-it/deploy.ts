/** The deployment of a step's program: saving its file, running the lab's command, and what went wrong. */
import { create } from 'zustand';
import { t } from '../../../i18n/index.ts';
import { toBase64 } from '../../../lib/base/index.ts';
import type { ClusterModel } from '../../../model/index.ts';
import { runCommand } from '../../lab-state/run-command.ts';
import { host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { sleep, syncState, waitInCluster } from '../../state/cluster-waits.ts';
import { useCommands } from '../../state/command-store.ts';
import {
  draftKey,
  keepDraft,
  useEditor,
  type OpenFile,
} from '../../terminal/editor/editor-store.ts';
import type { LineError } from '../../terminal/editor/line-errors.ts';
import { readFile, writeFile, type NodeFile } from '../../terminal/editor/machine-files.ts';
import { markError } from '../../terminal/editor/step-file.ts';

/** A source file, and the command on its node that deploys it. */
export interface Program extends OpenFile {
  readonly command: string;
}

export interface DeployFailure {
  readonly kind: 'not-deployed';
  readonly program: Program;
  readonly error: LineError | undefined;
}

/** The failure of the latest deployment. */
export const useDeploy = create<{ readonly failure?: DeployFailure | undefined }>(() => ({}));

const POLL_MS = 50;
/** A command whose node lost power never ends. */
const PATIENCE_MS = 15_000;

export const fileName = ({ path }: OpenFile): string => path.slice(path.lastIndexOf('/') + 1);

export const lastDeploy = ({ node, command }: Program) =>
  useCommands
    .getState()
    .commands.findLast(
      (each) => each.node === node && each.text.split(/&&|;/).at(-1)?.trim() === command,
    );

export function setFailure(failure: DeployFailure | undefined): void {
  useDeploy.setState({ failure });
  markError(failure?.error);
}

/** The number of running tasks that have this file as a config. Undefined if the swarm has no configs. */
export function tasksWith({ data }: NodeFile, { records, services }: ClusterModel) {
  if (!records?.configs.length) return undefined;
  const encoded = toBase64(data);
  const ids = records.configs.filter(({ Spec }) => Spec.Data === encoded).map(({ ID }) => ID);
  return services
    .flatMap(({ tasks }) => tasks)
    .filter(
      ({ actual, record }) =>
        actual === 'running' &&
        record.Spec.ContainerSpec?.Configs?.some(({ ConfigID = '' }) => ids.includes(ConfigID)),
    ).length;
}

/** Saves the editor's changes, and returns the file. */
export async function saveProgram(program: Program): Promise<NodeFile> {
  const { node, path } = program;
  const disk = await readFile(node, path);
  const key = draftKey(program);
  const { drafts, bases } = useEditor.getState();
  const draft = drafts[key];
  if (draft === undefined || draft === disk.text) return disk;
  if (!disk.isNew && disk.text !== (bases[key] ?? disk.text))
    throw new Error(t`${path} has changed on ${node} too. Choose a version in the editor.`);
  await writeFile(node, path, draft);
  if (useEditor.getState().drafts[key] === draft) keepDraft(program, undefined);
  return readFile(node, path);
}

/** Types the command into a terminal. Resolves to whether it succeeded. */
export async function deploy(program: Program, signal: AbortSignal): Promise<boolean> {
  if (useCluster.getState().clock.paused) host().resume();
  const before = lastDeploy(program);
  // The learner's own deployment may be of an older file, and two at once would get in each other's way.
  const isIdle = () => !before?.facts || lastDeploy(program)?.facts?.status !== undefined;
  await waitInCluster(isIdle, PATIENCE_MS);
  signal.throwIfAborted();
  const focused = document.activeElement as HTMLElement | null;
  await runCommand({ node: program.node, text: program.command });
  focused?.focus({ preventScroll: true });
  for (;;) {
    const { id, facts } = lastDeploy(program) ?? {};
    if (id !== before?.id && facts?.status !== undefined) {
      await syncState();
      return facts.status === 0;
    }
    await sleep(POLL_MS);
    signal.throwIfAborted();
  }
}
