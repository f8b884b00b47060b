/** Shown instead of a step while an external lab loads, if it fails to load, or if the URL is a list of labs. */
import { loadText } from '../guide/lab-loading';
import { useLab } from '../guide/lab-store';
import { useCollection } from './foreign';
import './workshop.css';

export function Elsewhere() {
  const { trouble, lab } = useLab();
  const { collection, base } = useCollection();
  if (collection) {
    return (
      <>
        <h1>{collection.title || 'Labs'}</h1>
        {collection.groups.map(({ title, labs }) => (
          <section key={title} className="workshop-group">
            {title !== '' && <h2>{title}</h2>}
            {labs.map(({ title: name, address, about }) => (
              <a key={address} href={addressOf(new URL(address, base).href)}>
                <strong>{name}</strong> <span>{about}</span>
              </a>
            ))}
          </section>
        ))}
      </>
    );
  }
  if (trouble === '') return <p role="status">Loading {lab.id}…</p>;
  return (
    <div role="alert">
      <p>This lab cannot be shown: {trouble}.</p>
      <button type="button" className="guide-again" onClick={() => void loadText()}>
        Try again
      </button>
    </div>
  );
}

/** The URL that opens that lab on a new cluster. */
function addressOf(lab: string): string {
  const address = new URL(location.pathname, location.href);
  address.searchParams.set('lab', lab);
  return address.href;
}
