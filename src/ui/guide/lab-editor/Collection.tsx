/** A list of external labs, as links under their headings. */
import './collection.css';
import type { FetchedCollection } from './fetch-lab.ts';
import { pageUrl } from '../../kit/address.ts';

export function Collection({ collection, base }: FetchedCollection) {
  return collection.groups.map(({ title, labs }) => (
    <section key={title} className="workshop-group">
      {title !== '' && <h2>{title}</h2>}
      {labs.map(({ title: name, address, about }) => (
        <a key={address} href={addressOf(new URL(address, base).href)}>
          <strong>{name}</strong> <span>{about}</span>
        </a>
      ))}
    </section>
  ));
}

/** The URL that opens that lab on a new cluster. A lab below the page's folder gets a short, relative name. */
export function addressOf(lab: string): string {
  const folder = new URL('.', location.href).href;
  const isBelow = lab.startsWith(folder) && /^[\w-]+\//.test(lab.slice(folder.length));
  const address = new URL(pageUrl());
  address.searchParams.set('lab', isBelow ? lab.slice(folder.length) : lab);
  return address.href;
}
