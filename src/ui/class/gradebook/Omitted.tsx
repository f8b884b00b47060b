/** The graded assignments that the shown term leaves out. One without a term probably belongs to it. */
import { t } from '../../../i18n/index.ts';
import { findingText, omittedFrom } from '../../../labs/gradebook/index.ts';
import { book } from './book-store.ts';
import { Button } from './controls.tsx';

export function Omitted({ term }: { readonly term: string }) {
  return omittedFrom(book, term).map((omitted) => {
    const move = () => {
      for (const { id } of omitted.assignments) book.changeSettings(id, { term });
    };
    return (
      <div key={omitted.term} className="class-row">
        <span className="class-warning">{findingText(omitted)}</span>
        {omitted.term === '' && <Button onClick={move}>{t`Move to “${term}”`}</Button>}
      </div>
    );
  });
}
