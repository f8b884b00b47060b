/** The dialogs of a download from outside the site: permission, and progress. The cluster waits meanwhile. */
import type { ReactNode } from 'react';
import { create } from 'zustand';
import type { Watcher } from '../../../host/sources/github.ts';
import { formatNumber, t } from '../../../i18n/index.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { renderRoot } from '../../kit/render.tsx';
import './ask.css';

interface Question {
  readonly title: string;
  readonly question: string;
  readonly detail: string;
}

/** Returns a function that removes the dialog. Its texts are functions, because the language can change. */
function show(title: () => string, onClose: () => void, content: () => ReactNode): () => void {
  const container = document.body.appendChild(document.createElement('div'));
  const root = renderRoot(container, () => (
    <Dialog title={title()} className="registry-question" isModal isBare onClose={onClose}>
      {content()}
    </Dialog>
  ));
  return () => {
    root.unmount();
    container.remove();
  };
}

function ask(texts: () => Question): Promise<boolean> {
  return new Promise((resolve) => {
    const close = (choice: boolean) => {
      remove();
      resolve(choice);
    };
    const remove = show(
      () => texts().title,
      () => close(false),
      () => (
        <>
          <p>{texts().question}</p>
          <p>{texts().detail}</p>
          <div>
            <button type="button" data-autofocus onClick={() => close(false)}>{t`Block`}</button>
            <button type="button" value="yes" onClick={() => close(true)}>{t`Allow`}</button>
          </div>
        </>
      ),
    );
  });
}

const answers = new Map<string, Promise<boolean>>();

/** Asks once for each `subject`, until the page is reloaded. */
export function isAllowed(subject: string, question: () => Question): Promise<boolean> {
  const known = answers.get(subject) ?? ask(question);
  answers.set(subject, known);
  return known;
}

export function withProgress<T>(
  title: () => string,
  work: (watcher: Watcher) => Promise<T>,
): Promise<T> {
  const stop = new AbortController();
  const cancel = () => stop.abort();
  const useCount = create(() => ({ done: 0, total: 0 }));
  function Progress() {
    const { done, total } = useCount();
    return (
      <>
        <p>{title()}</p>
        <p>
          {total === 0
            ? t`Listing the files…`
            : t`Files: ${formatNumber(done)} of ${formatNumber(total)}`}
        </p>
        <progress aria-label={title()} value={total === 0 ? undefined : done / total} />
        <div>
          <button type="button" onClick={cancel}>{t`Cancel`}</button>
        </div>
      </>
    );
  }
  const remove = show(title, cancel, () => <Progress />);
  const progress = (done: number, total: number) => useCount.setState({ done, total });
  return work({ signal: stop.signal, progress }).finally(remove);
}
