/**
 * Records the user's commands and saved files as lab steps, and proposes checks from the resulting cluster state.
 */
import { commandsOfScript } from '../../../linux/shell/syntax/script-commands.ts';
import { create } from 'zustand';
import { shellName } from '../../../labs/index.ts';
import { proposeChecks, type ClusterSnapshot } from '../../../labs/writing.ts';
import { onFileWritten } from '../../terminal/editor/machine-files.ts';
import { fillTokens } from '../../state/session.ts';
import { usePage } from '../../state/page-store.ts';
import { frontShell } from '../../state/shells.ts';
import {
  followLines,
  newestInput,
  useCommands,
  type CommandRecord,
} from '../../state/command-store.ts';
import { takeSnapshot } from './snapshot.ts';

interface Recorder {
  readonly isOn: boolean;
  /** The number of actions in the current step. */
  readonly actions: number;
  /** The input IDs of the commands that were recorded. */
  readonly recorded: readonly number[];
}
export const useRecorder = create<Recorder>(() => ({ isOn: false, actions: 0, recorded: [] }));

const FENCE = '```';
/** Commands that don't belong in a lab. */
const ASIDE = ['edit', 'nano', 'vi', 'vim', 'clear', 'history', 'exit'];
const TOKEN = /SWMTKN-1-[a-z0-9]+-[a-z0-9]+/;

/** Ends the recording's current step. Undefined while nothing is recorded. */
let end: ((isLast: boolean) => void) | undefined;
/** Keeps blocks in order, although reading a token or a node's volumes is asynchronous. */
let writing: Promise<unknown> = Promise.resolve();

/** `write` appends text to the lab. `countSteps` returns the number of steps. */
export function record(write: (text: string) => void, countSteps: () => number): void {
  let before: Promise<ClusterSnapshot>;
  let lastId = Infinity;
  takeSnapshot((snapshot) => {
    before = snapshot;
    lastId = newestInput();
  });
  const add = (block: string) => {
    const { actions } = useRecorder.getState();
    write(actions === 0 ? `\n## Step ${countSteps() + 1}\n\n${block}` : `\n${block}`);
    useRecorder.setState({ actions: actions + 1 });
  };
  /** The shell last typed in, by node. */
  const slots = new Map<string, number>();
  const lines = followLines(() => {
    const { node, slot } = frontShell(usePage.getState().shells);
    slots.set(node, slot);
  });
  const commands = useCommands.subscribe(({ commands: all }) => {
    const fresh = all.filter(({ id, by }) => id > lastId && by === undefined);
    lastId = Math.max(lastId, ...fresh.map(({ id }) => id));
    for (const command of fresh) {
      const text = textOf(command);
      if (text === undefined) continue;
      useRecorder.setState(({ recorded }) => ({ recorded: [...recorded, command.id] }));
      const shell = shellName({
        node: command.node || 'node1',
        slot: slots.get(command.node) ?? 0,
      });
      // untranslated: lab syntax
      writing = writing
        .then(() => withoutTokens(text))
        .then((own) => add(blockOf(`run ${shell}`, own)));
    }
  });
  const files = onFileWritten((node, path, text) => {
    // untranslated: lab syntax
    const block = blockOf(`file ${node} ${path.replace(/^\/root\//, '')}`, text.replace(/\n$/, ''));
    writing = writing.then(() => add(block));
  });
  const addChecks = async (after: Promise<ClusterSnapshot>) => {
    if (useRecorder.getState().actions === 0) return;
    useRecorder.setState({ actions: 0 });
    const checks = proposeChecks(await before, await after);
    before = after;
    if (checks.length > 0) write(`\n${blockOf('check', checks.join('\n'))}`);
  };
  end = (isLast) =>
    takeSnapshot((after) => {
      if (isLast) for (const unsubscribe of [lines, commands, files]) unsubscribe();
      writing = writing.then(() => addChecks(after));
    });
  useRecorder.setState({ isOn: true });
}

function textOf({ did, text }: CommandRecord): string | undefined {
  const programs = commandsOfScript(text).map(({ words }) => words[0] ?? '');
  // `clear; docker ps` still does something.
  const program = programs.find((name) => name !== 'clear') ?? programs[0] ?? '';
  if (did === 'room' || ASIDE.includes(program)) return undefined;
  return did === 'chaos' ? `chaos ${text}` : text;
}

/** Replaces a join token with a placeholder, because every swarm has its own. */
async function withoutTokens(text: string): Promise<string> {
  const [token] = TOKEN.exec(text) ?? [];
  if (token === undefined) return text;
  const isManagers = (await fillTokens('{manager-token}')) === token;
  return text.replace(token, isManagers ? '{manager-token}' : '{worker-token}');
}

function blockOf(head: string, text: string): string {
  const fence = text.includes(FENCE) ? `${FENCE}\`` : FENCE;
  return `${fence}${head}\n${text}\n${fence}\n`;
}

/** Ends the step, and turns what changed during it into checks. */
export const endStep = (): void => end?.(false);

export function stopRecording(): void {
  end?.(true);
  end = undefined;
  useRecorder.setState({ isOn: false });
}
