/**
 * Package indexes outside the simulation (PEP 503, PEP 691). They are asked for the packages that are not here, if
 * whoever runs the cluster allows it.
 *
 * Knowingly different: no credentials are sent, and a failed request is not retried. Real pip shows why it skipped
 * a page only with `-vv`.
 */
import { reasonPhrase, type FetchedFile } from '../../api/index.ts';
import { decodeGoJson, recordOf } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { DIGESTS, NO_LOGIN, bytesIn, fetchOutside, textIn } from '../interpreter/registries.ts';
import { checkHashes, requireHashes } from './hashes.ts';
import type { Indexes } from './index-settings.ts';
import { canonical, type Package } from './packages/catalog.ts';
import { compareVersions, isIn } from './packages/index-of.ts';
import type { Wish } from './requirements.ts';
import { NotInstallable, fromSource, fromWheel, readSource } from './wheels.ts';

const ORIGIN = /^https?:\/\/[^\s/]+/i;
const ACCEPT = 'application/vnd.pypi.simple.v1+json, text/html; q=0.1';
const PAGE_TYPE = /^(?:text\/html|application\/vnd\.pypi\.simple\.v1\+(?:html|json))/i;

interface Offer {
  readonly file: string;
  readonly address: string;
  /** Versions of Python that it is for. */
  readonly python: string;
  /** `sha256:HEX` */
  readonly hashes: readonly string[];
  /** The page that links to it. */
  readonly page: string;
}

const warn = (text: string) => sys.write(2, `WARNING: ${text}\n`);
const httpError = (status: number, url: string) =>
  `${status} ${status < 500 ? 'Client' : 'Server'} Error: ${reasonPhrase(status)} for url: ${url}`;

export const noDistribution = ({ text, from }: Wish, versions: readonly string[] = []): string =>
  `ERROR: Could not find a version that satisfies the requirement ${text}${from} (from versions: ${versions.join(', ') || 'none'})\n` +
  `ERROR: No matching distribution found for ${text}${from}`;

export class SimpleIndex {
  private readonly indexes: Indexes;
  private readonly short: string;
  readonly requiresHashes: boolean;
  /** Indexes that do not answer or were not allowed: packages come as if they were not named. */
  private readonly silent = new Set<string>();
  readonly urls: readonly string[];

  constructor(indexes: Indexes, short: string, requiresHashes: boolean) {
    this.indexes = indexes;
    this.short = short;
    this.requiresHashes = requiresHashes;
    this.urls = [...new Set([indexes.main ?? [], indexes.extras].flat())];
  }

  /**
   * The best match of all indexes, downloaded; undefined if it needs native code or is left to the simulated PyPI.
   */
  *find(wish: Wish): Sys<Package | undefined> {
    const offers: Offer[] = [];
    for (const index of this.urls) offers.push(...(yield* this.offersOf(index, wish.name)));
    const usable = offers
      .filter(({ python }) => python === '' || isIn(this.short, python))
      .sort((a, b) => compareVersions(versionOf(a.file), versionOf(b.file)));
    const fitting = usable.filter(({ file }) => isIn(versionOf(file), wish.range));
    const { main } = this.indexes;
    if (fitting.length === 0 && main !== undefined && !this.silent.has(main))
      throw new NotInstallable(
        noDistribution(wish, [...new Set(usable.map(({ file }) => versionOf(file)))]),
      );
    const offer = bestOf(fitting);
    if (!offer) return undefined;
    const bytes = yield* this.download(offer, wish);
    if (offer.file.endsWith('.whl')) return fromWheel(bytes, offer.file, this.short);
    return fromSource(readSource(bytes, offer.file), offer.file, this.short);
  }

  private *offersOf(index: string, name: string): Sys<readonly Offer[]> {
    if (this.silent.has(index)) return [];
    const page = `${index}/${canonical(name)}/`;
    const response = yield* fetchOne(page, ACCEPT, 'text');
    if (typeof response === 'string') {
      this.silent.add(index);
      yield* warn(`index ${response}`);
      return [];
    }
    const { status, url = page, contentType = 'text/html' } = response;
    if (status === 200 && PAGE_TYPE.test(contentType)) return offersIn(textIn(response), url);
    if (status === 200)
      yield* warn(
        `Skipping page ${page} because the GET request got Content-Type: ${contentType || 'Unknown'}. The only supported Content-Types are application/vnd.pypi.simple.v1+json, application/vnd.pypi.simple.v1+html, and text/html`,
      );
    else if (status !== 404)
      yield* warn(`Could not fetch URL ${page}: ${httpError(status, url)} - skipping`);
    if (status === 401 || status === 403) yield* warn(NO_LOGIN);
    return [];
  }

  private *download({ address, hashes, page }: Offer, wish: Wish): Sys<Uint8Array> {
    const response = yield* fetchOne(address, '*/*', 'bytes');
    if (typeof response === 'string')
      throw new NotInstallable(`ERROR: Could not install packages due to an OSError: ${response}`);
    const { status, url = address } = response;
    const what = `${wish.text} from ${address}${wish.from}`;
    if (status !== 200)
      throw new NotInstallable(
        `ERROR: HTTP error ${status} while getting ${address} (from ${page})\n` +
          `ERROR: Could not install requirement ${what} because of HTTP error ${httpError(status, url)} for URL ${address} (from ${page})` +
          (status === 401 || status === 403 ? `\nWARNING: ${NO_LOGIN}` : ''),
      );
    const bytes = bytesIn(response);
    if (this.requiresHashes) requireHashes(bytes, wish, what);
    else if (hashes.length > 0) checkHashes(bytes, hashes, what);
    return bytes;
  }
}

/** The response, or a sentence that says why there is none. */
function* fetchOne(url: string, accept: string, as: 'text' | 'bytes'): Sys<FetchedFile | string> {
  const answer = yield* fetchOutside({ fetch: [url], accept, as });
  if (typeof answer === 'string') return answer;
  return answer[0]!.status === 0 ? `${url}: no response` : answer[0]!;
}

/** The newest of offers that are sorted by version; undefined if it needs native code. */
function bestOf(offers: readonly Offer[]): Offer | undefined {
  const steady = offers.filter(({ file }) => !/\d(?:a|b|rc|\.?dev)\d/.test(versionOf(file)));
  const last = steady.at(-1) ?? offers.at(-1);
  const newest = offers.filter(({ file }) => last && versionOf(file) === versionOf(last.file));
  const wheels = newest.filter(({ file }) => file.endsWith('.whl'));
  return wheels.length > 0
    ? wheels.find(({ file }) => /-py(?:2\.py)?3-none-any\.whl$/.test(file))
    : newest[0];
}

const versionOf = (file: string): string =>
  /^.+?-(\d[^-]*)-.*\.whl$/.exec(file)?.[1] ??
  /-(\d[^-]*?)\.(?:tar\.\w+|tgz|zip)$/.exec(file)?.[1] ??
  '';

const plain = (text: string) =>
  text
    .replaceAll('&gt;', '>')
    .replaceAll('&lt;', '<')
    .replaceAll('&quot;', '"')
    .replaceAll('&amp;', '&');

/** A file as a page lists it; `hashes` are those of a JSON page. */
type Link = readonly [href: string, python: string, hashes?: unknown, file?: string];

function offersIn(text: string, page: string): readonly Offer[] {
  const base = /<base\s([^>]*)>/i.exec(text)?.[1];
  const root = base === undefined ? page : absolute(attribute(base, 'href'), page);
  const links = text.trimStart().startsWith('{') ? linksInJson(text) : linksInPage(text);
  return links.flatMap(([href, python, listed, named]) => {
    const [target = '', fragment = ''] = href.split('#');
    const file = named ?? target.replace(/\?.*/, '').replace(/.*\//, '').replace(/%2B/gi, '+');
    const hashes = [
      ...Object.entries(recordOf(listed)),
      ...fragment.split('&').map((part) => part.split('=')),
    ]
      .filter(([name = '']) => name in DIGESTS)
      .map((pair) => pair.join(':'));
    return versionOf(file) === ''
      ? []
      : [{ file, python, hashes, page, address: absolute(target, root) }];
  });
}

function linksInJson(text: string): readonly Link[] {
  const files = recordOf(decodeGoJson(text))['files'];
  return (Array.isArray(files) ? files : []).flatMap((each): Link[] => {
    const { filename, url, yanked, hashes, 'requires-python': python } = recordOf(each);
    if (typeof filename !== 'string' || typeof url !== 'string' || Boolean(yanked)) return [];
    return [[url, typeof python === 'string' ? python : '', hashes, filename]];
  });
}

function attribute(attributes: string, name: string): string {
  const found = new RegExp(`\\b${name}\\s*=\\s*(?:(["'])(.*?)\\1|(\\S+))`, 'i').exec(attributes);
  return plain(found?.[2] ?? found?.[3] ?? '');
}

const linksInPage = (text: string): readonly Link[] =>
  [...text.matchAll(/<a\s([^>]*)>/gi)].flatMap(([, attributes = '']): Link[] =>
    /\bdata-yanked\b/.test(attributes)
      ? []
      : [[attribute(attributes, 'href'), attribute(attributes, 'data-requires-python')]],
  );

/** The URL of a link on a page. */
function absolute(link: string, page: string): string {
  if (ORIGIN.test(link)) return link;
  if (link.startsWith('//')) return page.slice(0, page.indexOf('//')) + link;
  const [origin = ''] = ORIGIN.exec(page) ?? [];
  const path = page.slice(origin.length).replace(/[?#].*/, '');
  const parts = link.startsWith('/') ? [] : path.split('/').slice(1, -1);
  for (const part of link.split('/'))
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  return `${origin}/${parts.join('/')}${link.endsWith('/') && parts.length > 0 ? '/' : ''}`;
}
