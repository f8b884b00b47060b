/** Renders the page that tests a user's stack (`?stack`). Its clusters run in workers, and aren't shown. */
import { useState } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { gatherListed, gatherProject } from '../../kit/dropped-files.ts';
import { ManualLink } from '../../kit/manual/ManualLink.tsx';
import { Results } from './Results.tsx';
import { ShareStack } from './ShareStack.tsx';
import { fetchStack, looksLikeStack } from './sources.ts';
import { LINK, unpackStack } from './stack-link.ts';
import { Start } from './Start.tsx';
import {
  openFiles,
  openStack,
  openText,
  reopenStack,
  setEditing,
  showTrouble,
  useTry,
} from './try-store.ts';
import { PageTitle, renderPage } from '../../kit/render.tsx';
import { Logo } from '../../runs/Logo.tsx';
import { LanguageMenu } from '../../kit/translation/LanguageMenu.tsx';
import './try.css';

export function draw(place: HTMLElement): void {
  document.addEventListener('dragover', (event) => event.preventDefault());
  document.addEventListener('drop', (event) => void takeDrop(event).catch(showTrouble));
  document.addEventListener('paste', ({ target, clipboardData }) => {
    const text = clipboardData?.getData('text') ?? '';
    if (!(target instanceof HTMLTextAreaElement) && looksLikeStack(text)) openText(text);
  });
  const open = () => void openAddress().catch(showTrouble);
  addEventListener('hashchange', open);
  open();
  renderPage(place, () => (
    <Boundary name={t`The page`}>
      <PageTitle text={t`What would break my stack?`} />
      <TryPage />
    </Boundary>
  ));
}

async function takeDrop(event: DragEvent): Promise<void> {
  const { files, items } = event.dataTransfer!;
  if (files.length === 0) return;
  event.preventDefault();
  const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!entries.some(({ isDirectory }) => isDirectory))
    return openFiles(await gatherListed([...files].map((file) => ({ path: file.name, file }))));
  const gathered = await gatherProject(entries).catch(() => undefined);
  if (gathered) await openFiles(gathered);
  else
    showTrouble(
      t`That folder is too large to drop, or can’t be read. Use “Choose a folder” instead.`,
    );
}

async function openAddress(): Promise<void> {
  const address = new URL(location.href);
  const url = address.searchParams.get('stack');
  const isLink = address.hash.startsWith(LINK);
  if (!isLink && !url) return reopenStack();
  const input = isLink ? unpackStack(address.hash.slice(LINK.length)) : await fetchStack(url!);
  if (isLink && !input) showTrouble(t`This link is incomplete or damaged. Ask for a new one.`);
  if (!input) return;
  // A reload then keeps the user's corrections and edits.
  address.searchParams.set('stack', '');
  history.replaceState(null, '', address.search);
  openStack(input);
}

function TryPage() {
  const { input, report, isEditing, trouble, withheld } = useTry();
  const file = input?.main;
  const [isSharing, setSharing] = useState(false);
  return (
    <div className="try">
      <header>
        <Logo />
        <a className="try-button" href="?#labs">{t`Labs`}</a>
        <span>{file && t`What would break ${file}?`}</span>
        <ManualLink to="tryStack">{t`Help`}</ManualLink>
        {report && (
          <>
            <button type="button" className="try-button" onClick={() => setEditing(!isEditing)}>
              {isEditing ? t`Show the report` : t`Change the file`}
            </button>
            <button
              type="button"
              className="try-button"
              onClick={() => setSharing(true)}
            >{t`Share`}</button>
          </>
        )}
        <LanguageMenu />
      </header>
      {trouble !== '' && <p role="alert">{translated(trouble)}</p>}
      {withheld !== '' && <p role="note">{withheld}</p>}
      {report && !isEditing ? <Results report={report} /> : <Start />}
      {report && isSharing && <ShareStack report={report} onClose={() => setSharing(false)} />}
    </div>
  );
}
