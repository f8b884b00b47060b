/** The choices in a drop's notice: adding the files that were held back, and replacing changed files. */
import { useState } from 'react';
import { formatNumber, localized, t } from '../../../i18n/index.ts';
import { groupBy } from '../../../model/index.ts';
import { setChosen, useDrop, type Held, type Loaded } from './drop-store.ts';

/** A longer list starts closed, unless the project needs it. */
const OPEN_MAX = { needed: Infinity, replaced: 12, private: 4, ignored: 4 };

const TITLES = localized(() => ({
  needed: t`Needed by the project, but ignored by git`,
  replaced: t`Replaced by stand-ins`,
  private: t`Left out: private keys and archives`,
  ignored: t`Left out: ignored by git`,
}));

function Group({ reason, items }: { readonly reason: Held['reason']; readonly items: Held[] }) {
  const chosen = useDrop((s) => s.chosen);
  const [isOpen, setOpen] = useState(
    items.length <= OPEN_MAX[reason] || items.some((item) => chosen.includes(item)),
  );
  const choose = (item: Held, isChosen: boolean) =>
    setChosen(isChosen ? [...chosen, item] : chosen.filter((each) => each !== item));
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        {TITLES[reason]} ({formatNumber(items.length)})
      </summary>
      <div className="drop-items" translate="no">
        {(isOpen ? items : []).map((item) => (
          <label key={`${item.path} ${item.variable}`}>
            <input
              type="checkbox"
              checked={chosen.includes(item)}
              onChange={({ target }) => choose(item, target.checked)}
            />
            <bdi>
              {item.variable ?? item.path}
              {item.variable && <small> {item.path}</small>}
            </bdi>
          </label>
        ))}
      </div>
    </details>
  );
}

export function Withheld({ items, add }: NonNullable<Loaded['withheld']>) {
  const chosen = useDrop((s) => s.chosen);
  const count = formatNumber(chosen.length);
  return (
    <section className="drop-choice" aria-label={t`Private files and values`}>
      {[...groupBy(items, ({ reason }) => reason)].map(([reason, group]) => (
        <Group key={reason} reason={reason} items={group} />
      ))}
      <button
        type="button"
        className="drop-try"
        disabled={chosen.length === 0}
        onClick={() => add(chosen)}
      >
        {t`Add selected (${count})`}
      </button>
      <small>{t`Anyone who gets this run can read what you add. Passwords in source code and Compose files aren’t replaced.`}</small>
    </section>
  );
}
