/** The project that the user is working on. */
import { frontTerminal } from '../terminal-session.ts';
import { claimKeyboard } from './editor-focus.ts';
import { isWithin, showFolder, useEditor, type OpenFile } from './editor-store.ts';
import { parentOf, projectAround, terminalFolder } from './project.ts';

async function terminalProject(): Promise<OpenFile> {
  const { node, id } = frontTerminal();
  return projectAround(node, await terminalFolder(node, id));
}

/** The tree's folder while the editor is open, or else the project of the active terminal. */
export function frontProject(): Promise<OpenFile> {
  const { shown, active, folder } = useEditor.getState();
  if (shown && folder && (!active || isWithin(active, folder))) return Promise.resolve(folder);
  return shown && active ? projectAround(active.node, parentOf(active.path)) : terminalProject();
}

export async function showTerminalProject(): Promise<void> {
  claimKeyboard();
  showFolder(await terminalProject());
}
