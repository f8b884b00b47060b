/** The address that an HTTP redirect leads to. */
interface Url {
  readonly secure: boolean;
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

/** Resolves a redirect location given as an absolute path or relative to the page's directory. */
export function redirected({ secure: isSecure, host, port, path }: Url, place: string): string {
  const scheme = isSecure ? 'https' : 'http';
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(place)) return place;
  if (place.startsWith('//')) return `${scheme}:${place}`;
  const page = path.replace(/\?.*$/, '');
  const from = place.startsWith('/')
    ? ''
    : place.startsWith('?')
      ? page
      : page.replace(/[^/]*$/, '');
  return `${scheme}://${host}:${port}${from}${place}`;
}

/** The redirect URL as normally written, without the default port. */
export const wholeAddress = (url: Url, place: string): string =>
  redirected(url, place).replace(
    url.secure ? /^(https:\/\/[^/]*):443\// : /^(http:\/\/[^/]*):80\//,
    '$1/',
  );
