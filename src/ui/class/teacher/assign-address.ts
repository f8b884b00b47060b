/** The ways into the Assign tab from other pages: the lab editor brings a lab, and a course an assignment. */
import { filesOfLink } from '../../guide/lab-editor/lab-files.ts';
import { addPicks, changeSettings, loadDraft } from './draft-store.ts';
import { pickedExternal } from './make-assignment.ts';

/** The lab's title is its key, so that it replaces its earlier version. */
async function pickWritten(hash: string) {
  const pick = await pickedExternal('lab.md', filesOfLink(hash));
  return [{ ...pick, key: `written/${pick.lab.title}` }];
}

/** Loads the draft, and takes what the URL brings out of it. */
export function openAssign(): void {
  loadDraft();
  const address = new URL(location.href);
  if (address.hash.startsWith('#lab=')) addPicks(pickWritten(address.hash));
  else if (address.hash === '#current') changeSettings({ isOpen: false });
  else return;
  address.hash = '';
  history.replaceState(history.state, '', address);
}
