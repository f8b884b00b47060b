/** React roots that redraw when the language changes. Their components keep their state. */
import { useLayoutEffect, type ReactNode } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { useLanguage } from './language.ts';
import { LanguageTrouble } from './translation/LanguageMenu.tsx';

/** A function, because React skips elements that it has seen before. */
type View = () => ReactNode;

function Redrawn({ view }: { readonly view: View }) {
  useLanguage();
  return view();
}

export function renderRoot(place: HTMLElement, view: View): Root {
  const root = createRoot(place);
  root.render(<Redrawn view={view} />);
  return root;
}

/** Renders a page's main root. */
export const renderPage = (place: HTMLElement, view: View): Root =>
  renderRoot(place, () => (
    <>
      {view()}
      <LanguageTrouble />
    </>
  ));

export function PageTitle({ text }: { readonly text: string }) {
  useLayoutEffect(() => {
    document.title = `${text} · Drydock`;
  }, [text]);
  return null;
}
