/** The script driver for a lab's solutions and setups, which types in the page's terminals. */
import { commandsOfScript } from '../../../linux/shell/syntax/script-commands.ts';
import { conditionOf } from '../../../labs/translation/check-words.ts';
import { t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import {
  keysOfLine,
  playAction,
  TIMING,
  typeAndWait,
  type ScriptDriver,
} from '../../../host/run/play-script.ts';
import {
  commandCheck,
  fileOf,
  isEndless,
  scriptCommand,
  stripControls,
} from '../../../labs/index.ts';
import type { Check, LabCommand, LabShell, SolutionLine } from '../../../labs/index.ts';
import { chaos } from '../../state/session.ts';
import { shortLine } from '../../state/words.ts';
import type { TerminalSession } from '../../terminal/terminal-session.ts';
import { hasOpenQuote } from '../../terminal/typed-line.ts';
import { currentLab, useLab } from '../../lab-state/lab-store.ts';
import { bringShell } from '../../lab-state/run-command.ts';
import { scriptReads } from '../../lab-state/script-reads.ts';
import { host, simulated } from '../../state/cluster.ts';
import { checkView } from '../../state/check-view.ts';
import { stepCommands } from '../steps/step-commands.ts';
import { setUpRealNode } from '../checks/hidden-shell.ts';
import { exitCodesOf } from '../checks/script-checks.ts';
import { writeStepFile } from '../steps/step-files.ts';

/** The timeout for a command to finish, or for a condition to hold. */
export const PATIENCE_US = TIMING.patienceUs;
/** The setup timeout. It may wait for elections and pulls, which real nodes do in real time. */
const SETUP_US = 300 * SECOND_US;
/** How long a command left over from an earlier step may take before it is interrupted. */
const LEFTOVER_US = 20 * SECOND_US;
const NODE_PROMPT = /\[[^[\]]*\] \S+ [#$] $/;

/** The passage of time between and during a solution's lines. */
export interface Pace {
  /** Microseconds. */
  readonly now: () => number;
  /** Resolves to false on a timeout. `readsState`: the condition is about the cluster and not just a terminal. */
  readonly until: (
    holds: () => boolean | Promise<boolean>,
    options?: { readonly limitUs?: number; readonly readsState?: boolean },
  ) => Promise<boolean>;
}

export function describeLine(line: SolutionLine): string {
  if (line.kind === 'command') return `${line.command.node}: ${shortLine(line.command.text)}`;
  if (line.kind === 'write') return t`write ${line.path}`;
  // translators: The value is a whole sentence, so put a colon before it.
  if (line.kind === 'wait') return t`wait until ${conditionOf(line.check)}`;
  if (line.kind === 'chaos') return `chaos ${line.line}`;
  if (line.kind === 'pause') return t`wait ${line.seconds} seconds`;
  return line.kind === 'keys' ? t`press keys on ${line.node}` : line.title;
}

export function isMet(check: Check): boolean {
  return check.evaluate({
    ...checkView(),
    commands: stepCommands(),
    printed: useLab.getState().progress.printed,
  }).done;
}

/** Resolves to false if the line timed out. */
export async function perform(line: SolutionLine, pace: Pace): Promise<boolean> {
  if (line.kind === 'step') return true;
  if (line.kind === 'command' && line.command.source && line.command.place !== undefined) {
    const { missingFor } = await import('../verdicts/terminal-place.ts');
    if (await missingFor(line.command)) return false;
  }
  if (line.kind !== 'write') return !(await playAction(line, labDriver(pace)));
  const steps = currentLab().steps.filter(({ title }) => title === line.step);
  const file = fileOf(steps.find((step) => step.solution.includes(line)) ?? steps[0], line);
  if (file) await writeStepFile(file);
  return true;
}

export const labDriver = (pace: Pace): ScriptDriver => ({
  ...scriptReads(() => pace.until(() => true, { readsState: true })),
  now: pace.now,
  async type({ shell, text, typed }) {
    const session = await openShell(shell, pace);
    const keys = keysOfLine(text);
    return typed === 'moment' ? session.send(keys) : sendAndWait(session, keys, pace);
  },
  press: async ({ shell, key }) => (await openShell(shell, pace)).send(key),
  async exec({ node, text, isProbe }) {
    if (isProbe) {
      const codes = await exitCodesOf(
        [commandCheck({ node, text }, text)],
        useLab.getState().isForeign,
      );
      return Object.values(codes).includes(0);
    }
    const { exitCode, stdout } = host().can.pacing
      ? await simulated().exec({ node, command: scriptCommand(text) })
      : await setUpRealNode({ node, text }, SETUP_US);
    return { isOk: exitCode === 0, exitCode, text: stdout };
  },
  chaos: ({ line }) => chaos(line),
  sleep: ({ us }) => letPass(us, pace),
  async until({ sentence }) {
    const check = (await import('../../../labs/format/check.ts')).parseCheck(sentence)!;
    return pace.until(() => isMet(check), { readsState: true });
  },
});

/** Undoes what a learner left in a shell that would swallow `command`: a half-typed line, `watch`, a container. */
export async function reclaimShell(command: LabCommand, pace: Pace): Promise<void> {
  const session = await openShell(command, pace);
  const last = session.lastLine ?? '';
  const isStuck =
    session.hasBegunLine() || isEndless(last) || (session.wantsMore() && hasOpenQuote(last));
  if (session.atPrompt()) return;
  if (isStuck || !(await sendAndWait(session, '', pace, LEFTOVER_US)))
    await sendAndWait(session, '\x03', pace, LEFTOVER_US);
  const isOnNode = () => !session.isOpen || NODE_PROMPT.test(stripControls(session.tail));
  const program = commandsOfScript(command.text)[0]?.words[0];
  // Ctrl-D leaves both a container's shell and an interpreter.
  if ((program === 'docker' || program === 'chaos') && !isOnNode())
    await sendAndWait(session, '\x04', pace, LEFTOVER_US);
}

/** Shows a shell, and starts it if it's new or has ended. */
export async function openShell(shell: LabShell, pace: Pace): Promise<TerminalSession> {
  const session = bringShell(shell);
  // Let the terminal mount first, so that its shell starts with the right size.
  await session.drawn();
  session.start();
  if (session.tail === '') await sendAndWait(session, '', pace, LEFTOVER_US);
  // The session reads its screen to tell a command from a program's input.
  await session.drawn();
  return session;
}

function sendAndWait(session: TerminalSession, keys: string, pace: Pace, limitUs = PATIENCE_US) {
  return typeAndWait(session, keys, {
    now: pace.now,
    until: (holds) => pace.until(holds, { limitUs }),
  });
}

async function letPass(us: number, pace: Pace): Promise<void> {
  let end: number | undefined;
  await pace.until(() => pace.now() >= (end ??= pace.now() + us), { limitUs: us });
}
