/**
 * Export buttons, and the students whom an export leaves without a total, or without their latest work. They are
 * named next to its button.
 */
import { useEffect, useEffectEvent, useState, type ComponentProps } from 'react';
import { flushSync } from 'react-dom';
import { t } from '../../../i18n/index.ts';
import { lacksIn, lackText, type BookPage } from '../../../labs/gradebook/index.ts';
import { book } from './book-store.ts';
import { uncollected, useListedCopies } from './class-work.ts';
import { Button } from './controls.tsx';
import { useIsReplaying } from './replays.ts';

/** A click during replays takes effect when they end, so that the export has their results. */
export function ExportButton({ onClick, children, ...rest }: ComponentProps<typeof Button>) {
  const isReplaying = useIsReplaying();
  const [isWaiting, setWaiting] = useState(false);
  const finish = useEffectEvent(() => {
    setWaiting(false);
    onClick();
  });
  useEffect(() => {
    // An export draws the page at once, which React doesn't allow in an effect.
    const timer = isWaiting && !isReplaying ? setTimeout(() => finish()) : undefined;
    return () => clearTimeout(timer);
  }, [isWaiting, isReplaying]);
  return (
    <Button {...rest} onClick={isReplaying ? () => setWaiting(true) : onClick}>
      {isWaiting ? t`Waiting for the replays…` : children}
    </Button>
  );
}

/** `exporting` wraps an export of these pages. `lacks` is shown from then on, until everyone has a total. */
export function useExport(pages: readonly BookPage[]) {
  const [hasExported, setExported] = useState(false);
  const exporting = (save: () => unknown) => () => {
    // A printed report has the list too.
    flushSync(() => setExported(true));
    return save();
  };
  const all = hasExported ? lacksIn(book, pages) : [];
  const listed = useListedCopies();
  const behind = (hasExported ? pages : []).flatMap(({ assignment: { id, title } }) => {
    const names = uncollected(id, listed[id] ?? [])
      .map(({ name }) => name)
      .join(', ');
    return names === ''
      ? []
      : t`The export lacks newer work on “${title}” by ${names}. To include it, click “Collect newer work”.`;
  });
  const lacks = all.length + behind.length > 0 && (
    <div className="book-notice" role="alert" tabIndex={0}>
      {behind.map((text, i) => (
        <p key={i}>{text}</p>
      ))}
      {all.length > 0 && <h2>{t`These students have no total in the export`}</h2>}
      {all.map((lack, i) => (
        <p key={i}>{lackText(lack)}</p>
      ))}
    </div>
  );
  return { exporting, lacks };
}
