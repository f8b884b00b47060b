/** Fetches a file that a user names by its URL. */
import { english } from '../../../i18n/index.ts';
import { readTextFile } from '../../../labs/files/index.ts';
import { SITE_LABS } from '../../../labs/texts.ts';

const IS_A_PAGE = {
  lab: (url: string) => english`${url} is a web page, not a lab`,
  stack: (url: string) => english`${url} is a web page, not a stack file`,
};

export const RAW_FILES = 'raw.githubusercontent.com';
export const RAW_GISTS = 'gist.githubusercontent.com';

const TEXT_MAX = 2_000_000;

/** A folder such as `lab-1.2` has none. */
const HAS_EXTENSION = /\.[a-z]\w*$/i;

/** Converts the URL of a GitHub file, folder, repository or gist to a raw one, which allows cross-origin reads. */
export function rawAddress(asked: URL): URL {
  const [, owner, name, rest = ''] =
    /^\/([^/]+)\/([^/]+?)(?:\.git)?(?:\/(.*))?$/.exec(asked.pathname) ?? [];
  if (owner === undefined) return asked;
  if (asked.hostname === 'gist.github.com')
    return new URL(
      `https://${RAW_GISTS}/${owner}/${name}/${rest.startsWith('raw/') ? rest : 'raw/'}`,
    );
  // HEAD is the default branch.
  const path = rest === '' ? 'HEAD/' : /^(?:blob|tree|raw)\/(.+)$/.exec(rest)?.[1];
  const isGitHub = /^(www\.)?github\.com$/.test(asked.hostname);
  return isGitHub && path ? new URL(`https://${RAW_FILES}/${owner}/${name}/${path}`) : asked;
}

/** The URL that a lab is read from. That of a folder ends with a slash. */
export function addressOfLab(url: string): URL {
  const address = rawAddress(new URL(url, location.href));
  if (!HAS_EXTENSION.test(address.pathname) && !address.pathname.endsWith('/'))
    address.pathname += '/';
  return address;
}

/** With `isOptional`, a missing file gives undefined. */
export async function fetchFile(
  address: URL,
  isOptional: boolean,
  expected: keyof typeof IS_A_PAGE = 'lab',
): Promise<Response | undefined> {
  // The site's own labs are behind the same login as the page, if it has one.
  const isOwn = address.href.startsWith(new URL(`${SITE_LABS}/`, location.href).href);
  const credentials = isOwn ? 'same-origin' : 'omit';
  const asked = { credentials, referrerPolicy: 'no-referrer' } as const;
  const response = await fetch(address, asked).catch(() => undefined);
  if (!response) {
    // Some servers' 404 pages refuse cross-origin reads, but GitHub's don't.
    if (isOptional && ![RAW_FILES, RAW_GISTS].includes(address.hostname)) return undefined;
    throw new Error(
      english`${address.href} cannot be read: the server is unreachable or doesn’t allow cross-origin requests (CORS)`,
    );
  }
  // These say nothing about whether the file exists.
  if (response.status === 429)
    throw new Error(
      english`${address.host} is limiting requests from your network (HTTP 429). The wait is unknown, so try again later`,
    );
  if (response.status >= 500)
    throw new Error(english`${address.href} returned HTTP ${response.status}`);
  const isPage = /html/.test(response.headers.get('content-type') ?? '');
  if (!response.ok || isPage) {
    if (isOptional) return undefined;
    throw new Error(
      response.ok
        ? IS_A_PAGE[expected](address.href)
        : english`${address.href} returned HTTP ${response.status}`,
    );
  }
  return response;
}

export async function fetchText(address: URL, isOptional: boolean): Promise<string | undefined> {
  const response = await fetchFile(address, isOptional);
  if (!response) return undefined;
  const text = await readTextFile(response);
  if (text.length > TEXT_MAX) throw new Error(english`${address.href} is larger than 2 MB`);
  return text;
}
