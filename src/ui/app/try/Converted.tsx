/** The differences between a Compose file and a stack file, and the offer to test a converted copy. */
import { t } from '../../../i18n/index.ts';
import { composeIntro, composeText, type Conversion } from '../../../model/stack/index.ts';
import { tryConverted } from './try-store.ts';

export function Converted({ changes, text }: Conversion) {
  return (
    <section className="try-assumptions" aria-label={t`Differences from Compose`}>
      <p>{composeIntro()}</p>
      <ul>
        {changes.map((change) => (
          <li key={change.kind}>{composeText(change)}</li>
        ))}
      </ul>
      {text !== undefined && (
        <button
          type="button"
          className="try-button try-main"
          onClick={() => tryConverted(text)}
        >{t`Test a converted copy`}</button>
      )}
    </section>
  );
}
