/** A web page as the picture's small browser shows it: its heading or its text, or why it didn't load. */
import { t } from '../../i18n';
import type { DrawnPage } from '../state/screen-store';
import { renameStyles } from '../terminal/web/visit';
import { tryScript } from './hidden-shell';

const MAX_LENGTH = 200;
const COULD_NOT_CONNECT = 7;

export async function readPage(node: string, port: number): Promise<DrawnPage> {
  // A new container's server needs a moment before it listens.
  // untranslated: a command
  const text = `sleep 1; curl -s -m 2 localhost:${port}`;
  const { exitCode, stdout } = await tryScript({ node, text });
  if (exitCode === 0) return { node, port, text: gistOf(stdout), isError: false };
  const error = exitCode === COULD_NOT_CONNECT ? t`Connection refused` : t`No response`;
  return { node, port, text: error, isError: true };
}

function gistOf(html: string): string {
  const { body } = new DOMParser().parseFromString(renameStyles(html), 'text/html');
  // untranslated: a CSS selector
  for (const unseen of body.querySelectorAll('script, noframes')) unseen.remove();
  return (body.querySelector('h1') ?? body).textContent.trim().slice(0, MAX_LENGTH);
}
