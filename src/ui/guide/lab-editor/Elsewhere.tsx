/** Shown instead of a step while an external lab loads, if it fails to load, or if the URL is a list of labs. */
import { t, translated } from '../../../i18n/index.ts';
import { loadText } from '../setup/lab-loading.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { Collection } from './Collection.tsx';
import { useCollection } from './foreign.ts';

export function Elsewhere() {
  const { trouble, lab } = useLab();
  const { collection, base } = useCollection();
  if (collection) {
    return (
      <>
        <h1>{collection.title || t`Labs`}</h1>
        <Collection collection={collection} base={base} />
      </>
    );
  }
  if (trouble === '') return <p role="status">{t`Loading ${translated(lab.id)}…`}</p>;
  return (
    <div role="alert">
      <p>{t`This lab cannot be shown: ${translated(trouble)}.`}</p>
      <button
        type="button"
        className="guide-again"
        onClick={() => void loadText()}
      >{t`Try again`}</button>
    </div>
  );
}
