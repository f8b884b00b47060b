/** The page's address for a built-in lab. */
import { currentLab, entryOf, foreignId, urlOption } from '../../lab-state/lab-store.ts';

/** This page's address with another lab, and without the options that belonged to the previous one. */
export function addressOf(id: string): URL {
  const address = new URL(location.href);
  const query = address.searchParams;
  const drop = (...names: string[]) => names.forEach((name) => query.delete(name));
  if (address.hash.startsWith('#lab=')) address.hash = '';
  else if (id === urlOption('lab')) return address;
  drop('oncall', 'variation', 'placement', 'from');
  if (entryOf(id)?.managers || query.has('managers')) drop('nodes', 'managers');
  if (foreignId() !== undefined) drop('nodes', 'seed', 'container-start');
  if (query.get('engine') === currentLab().engine) drop('engine');
  query.set('lab', id);
  return address;
}

/** Keeps an address that names a lab from naming the wrong one. `id` is undefined in free play. */
export function followInUrl(id: string | undefined): void {
  const named = urlOption('lab');
  if (named === null || named === id) return;
  const address = addressOf(id ?? '');
  if (id === undefined) address.searchParams.delete('lab');
  history.replaceState(history.state, '', address);
}
