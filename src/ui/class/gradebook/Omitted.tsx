/** The graded assignments that the shown term leaves out. One without a term probably belongs to it. */
import { t } from '../../../i18n';
import { findingText, omittedFrom } from '../../../labs/gradebook';
import { book } from './book-store';
import { Button } from './controls';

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
