/** The choices in a drop's notice: adding the files that were held back, and replacing changed files. */
import { formatList, form, plural, t } from '../../../i18n';
import type { Asking, Loaded } from './drop-store';

export function Withheld({ lines, addReal }: NonNullable<Loaded['withheld']>) {
  return (
    <section className="drop-choice">
      <div className="drop-names" tabIndex={0}>
        {lines.map((line) => (
          <p key={line}>{line}</p>
        ))}
      </div>
      <button type="button" className="drop-try" onClick={addReal}>
        {t`Add the real files`}
      </button>
      <small>{t`Anyone who gets this run could then read them.`}</small>
    </section>
  );
}

export function ReplaceQuestion({ node, paths, answer }: Asking) {
  const names = formatList(paths);
  return (
    <div>
      <p className="drop-names" tabIndex={0}>
        {plural(
          paths.length,
          form`This file was changed on ${node}: ${names}`,
          form`These files were changed on ${node}: ${names}`,
        )}
      </p>
      <button type="button" className="drop-try" onClick={() => answer(false)}>
        {t`Keep the changes, and copy the rest`}
      </button>
      <button type="button" className="drop-try" onClick={() => answer(true)}>
        {t`Replace with the dropped files`}
      </button>
    </div>
  );
}
