/** The warning that a link contains a user's stack, and the choice to mask its variables. */
import { t } from '../../i18n/index.ts';
import './share.css';

interface Props {
  readonly isMasked: boolean;
  readonly onChange: (isMasked: boolean) => void;
  /** The files as they will be shared. */
  readonly contents: string;
}

export function MaskChoice({ isMasked, onChange, contents }: Props) {
  return (
    <div className="share-mask">
      <p>{t`The link contains your stack file. The values of its variables may include passwords.`}</p>
      <label>
        <input
          type="checkbox"
          checked={isMasked}
          onChange={({ target }) => onChange(target.checked)}
        />
        {t`Mask secrets and the values of variables`}
      </label>
      <p>
        {isMasked
          ? t`Commands, labels, options and configuration files lose every value that has a secret’s name, such as --api-key.`
          : t`Anyone who has the link can read every value.`}
      </p>
      <details>
        <summary>{t`Show the shared files`}</summary>
        <pre tabIndex={0}>{contents}</pre>
      </details>
    </div>
  );
}
