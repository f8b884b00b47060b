/**
 * Package requests from nodes. The user approves each external registry once. A single-file page serves its own
 * bundled packages.
 */
import { fetchWhere, packsOfPage, type Ask } from '../../host/outside';
import looks from './ask.css?inline';

const answers = new Map<string, Promise<boolean>>();

function ask(origin: string): Promise<boolean> {
  const dialog = document.createElement('dialog');
  dialog.className = 'registry-question';
  const [question, note, buttons] = ['p', 'p', 'form'].map((tag) => document.createElement(tag));
  question!.textContent = `A program on a node wants to download packages from ${origin}. Allow it?`;
  note!.textContent =
    'Your browser will contact that address. The downloads are saved with this run.';
  (buttons as HTMLFormElement).method = 'dialog';
  for (const [value, label] of [
    ['', 'Block'],
    ['yes', 'Allow'],
  ]) {
    const button = document.createElement('button');
    [button.value, button.textContent] = [value!, label!];
    buttons!.append(button);
  }
  const style = document.createElement('style');
  style.textContent = looks;
  dialog.append(style, question!, note!, buttons!);
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(dialog.returnValue === 'yes');
    });
  });
}

const fetchAllowed = fetchWhere((origin) => {
  const known = answers.get(origin) ?? ask(origin);
  answers.set(origin, known);
  return known;
});

export const answer: Ask = (job) =>
  'packs' in job ? Promise.resolve(packsOfPage(job)) : fetchAllowed(job);
