/**
 * Types commands into terminals. A button or a menu uses a free shell on the node (`runCommand`). A lab's command
 * continues in the shell that the lab names, which may be a container's (`runLabCommand`).
 */
import { t } from '../../i18n/index.ts';
import { encodeUtf8, joinLines } from '../../lib/base/index.ts';
import { isEndless, type LabCommand, type LabFile, type LabShell } from '../../labs/index.ts';
import { nodeNamed } from '../../model/index.ts';
import { currentMode, host } from '../state/cluster.ts';
import { currentModel, useCluster } from '../state/cluster-store.ts';
import { sleep, syncState, waitInCluster } from '../state/cluster-waits.ts';
import { useCommands } from '../state/command-store.ts';
import { fillTokens, lacksToken, leaderName } from '../state/session.ts';
import { showError, setShells, showCard, usePage } from '../state/page-store.ts';
import { frontShell, openShell } from '../state/shells.ts';
import { whenInputIsOpen } from '../terminal/input-gate.ts';
import { startBefore, terminalOf, type TerminalSession } from '../terminal/terminal-session.ts';
import { hasOpenQuote } from '../terminal/typed-line.ts';

const PATIENCE_MS = 3000;
/** Most commands end within this time, and the next one then needs no tab of its own. */
const QUICK_MS = 1000;

export const reportNoToken = (): void =>
  showError(t`This command needs a join token, but there is no swarm yet to issue one.`);

let latest: Promise<unknown> = Promise.resolve();

/** Runs a command in a free shell. Commands take turns, so that two quick clicks can't choose the same one. */
export function runCommand({ node, text }: Pick<LabCommand, 'node' | 'text'>): Promise<void> {
  const done = latest.then(async () => {
    await new Promise<void>(whenInputIsOpen);
    if (nodeNamed(currentModel(), node)?.power === 'off')
      return showError(t`${node} is powered off, so it can't run this command.`);
    typeInto(await freeShellOn(node), { node, text });
  });
  latest = done.catch(() => undefined);
  return done;
}

export async function runLabCommand(command: LabCommand, takesOver = false): Promise<void> {
  await new Promise<void>(whenInputIsOpen);
  const text = await fillTokens(command.text, command.of);
  if (lacksToken(text)) return reportNoToken();
  revealTerminal();
  const session = bringShell(command);
  // A terminal echoes keys that arrive before its first prompt, so the line would appear twice.
  const { cursorX, cursorY } = session.terminal.buffer.active;
  const isBlank = cursorX + cursorY === 0;
  const isNew =
    !session.isUsed && (isBlank || command.slot !== undefined || currentMode() === 'real');
  await (isNew ? promptOf(session) : clearTheWay(command.node, session, takesOver));
  // A fix belongs on the node, and only a lesson's keys for a program belong in an editor or a pager.
  const isMisplaced = takesOver ? !isFree(session) : isFullScreen(session) && !command.source;
  typeInto(isMisplaced ? await freeShellOn(session.node) : session, { ...command, text });
}

function typeInto(session: TerminalSession, { text, isTemplate }: LabCommand): void {
  session.type(isTemplate ? onOneLine(text) : `${text.replaceAll('\n', '\r')}\r`);
  // An on-screen keyboard would cover the result.
  if (!matchMedia('(pointer: coarse)').matches) session.terminal.focus();
}

const isFullScreen = ({ terminal }: TerminalSession) => terminal.buffer.active.type !== 'normal';

/** Whether the node's own shell waits at an empty prompt. In `ssh`, the prompt names another host. */
function isFree(session: TerminalSession): boolean {
  const { node } = session;
  const hostname = nodeNamed(currentModel(), node)?.engine?.info.Name ?? node;
  return [node, hostname.split('.')[0]].some((name) => name === session.idleOn());
}

/** Shows a free shell on a node: a visible one if possible, then one in another tab, and otherwise a new one. */
export async function freeShellOn(node: string): Promise<TerminalSession> {
  revealTerminal();
  const { shells, theme } = usePage.getState();
  const all = [frontShell(shells), ...shells.panes, { node, slot: 0 }, ...shells.more];
  const slots = new Set(all.flatMap((shell) => (shell.node === node ? shell.slot : [])));
  const sessionIn = (slot: number) => terminalOf(node, theme, slot);
  const [first] = [...slots].map(sessionIn);
  if (first!.isOpen && !isFullScreen(first!) && !first!.hasBegunLine())
    await whileRunning(() => isFree(first!), QUICK_MS);
  for (const slot of slots) {
    const session = sessionIn(slot);
    if (session.isRedirected) continue;
    if (isFree(session)) return bringShell({ node, slot });
    if (session.isOpen && (session.isUsed || session.tail !== '')) continue;
    // A restored run may have left a program running in a tab that this page hasn't shown yet.
    await startShell({ node, slot });
    if (isFree(session) || session.tail === '') return session;
  }
  let slot = 1;
  while (slots.has(slot)) slot++;
  return startShell({ node, slot });
}

async function startShell(shell: LabShell): Promise<TerminalSession> {
  const session = bringShell(shell);
  // A terminal that is on the page first starts with its true size.
  await sleep(0);
  session.start();
  await syncState();
  await whileRunning(() => isFree(session) || isFullScreen(session), PATIENCE_MS);
  await session.drawn();
  return session;
}

const whileRunning = (holds: () => boolean, ms: number) =>
  waitInCluster(() => holds() || useCluster.getState().clock.paused, ms);

/** A template must not press Enter, or any other control key. */
const onOneLine = (text: string): string => joinLines(text).replace(/\p{Cc}/gu, ' ');

/** A phone shows a few lines of the terminal below the guide. */
function revealTerminal(): void {
  if (usePage.getState().card === 'canvas') showCard('guide');
}

/** Shows, activates and starts a shell. */
export function bringShell({ node: named, slot = 0 }: LabShell): TerminalSession {
  const node = named === 'leader' ? (leaderName() ?? usePage.getState().terminal) : named;
  setShells((shells) => openShell(shells, { node, slot }));
  const session = terminalOf(node, usePage.getState().theme, slot);
  if (slot > 0) {
    startBefore({ node, slot });
    session.start();
  }
  return session;
}

/** Sends Ctrl-C to the node's active shell. */
export function interrupt(node: string): void {
  const front = frontShell(usePage.getState().shells);
  revealTerminal();
  const session = bringShell(front.node === node ? front : { node });
  session.type('\x03');
  session.terminal.focus();
}

/** Presses Ctrl-C first if the command would be lost in `watch`, a half-typed line or an open quote. */
async function clearTheWay(
  node: string,
  session: TerminalSession,
  takesOver: boolean,
): Promise<void> {
  const { commands } = useCommands.getState();
  const running =
    session.lastLine ?? commands.findLast((command) => command.node === node)?.text ?? '';
  const isHeld = isEndless(running) || (hasOpenQuote(running) && session.wantsMore());
  if (session.atPrompt() || !(takesOver || isHeld || session.hasBegunLine())) return;
  session.type('\x03');
  await promptOf(session);
}

const promptOf = (session: TerminalSession) => waitInCluster(() => session.atPrompt(), PATIENCE_MS);

/** Writes a lab file to its node's disk. */
export function writeLabFile({ node, path, text }: LabFile): Promise<void> {
  return host().writeFile(node, path, encodeUtf8(text), 0o644);
}
