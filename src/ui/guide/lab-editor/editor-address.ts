/** The URL that opens the lab editor, on as many nodes as the stored draft needs. */
import { LAB_FILE, readLab } from '../../../labs/texts.ts';
import { readDraft } from './stored-drafts.ts';

export function editorAddress(): string {
  const nodes = readLab(LAB_FILE, readDraft()).lab?.nodes ?? 1;
  return `?write&nodes=${nodes}`;
}
