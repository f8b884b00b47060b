/**
 * The matchers of Traefik's rules (`pkg/muxer/http`), in the syntax of versions 2 and 3.
 *
 * Known differences: regular expressions have JavaScript's syntax, `ClientIP` matches only IPv4, and `Host` takes
 * the wildcards of 3.7 in every version 3.
 */
import { LinearRegExp } from '../../lib/base/index.ts';
import { addrError, prefixError } from '../../lib/go-compat/index.ts';

interface RoutedRequest {
  readonly method: string;
  readonly target: string;
  /** By their lowercase names. */
  readonly headers: Readonly<Record<string, string | undefined>>;
  readonly peer: { readonly address: string };
}

export type RequestTest = (request: RoutedRequest) => boolean;

/** Returns a test, or Traefik's error message. */
type Matcher = (words: readonly string[]) => RequestTest | string;
type Part = (request: RoutedRequest) => string | undefined;

const hostOf: Part = ({ headers }) =>
  (headers['host'] ?? '').replace(/\.?(:\d+)?$/, '').toLowerCase();
const pathOf: Part = ({ target }) => target.replace(/\?.*/s, '');
const headerOf =
  (name: string): Part =>
  ({ headers }) =>
    headers[name.toLowerCase()];
const queryOf =
  (key: string): Part =>
  ({ target }) =>
    target
      .replace(/^[^?]*\??/, '')
      .split('&')
      .find((pair) => pair === key || pair.startsWith(`${key}=`))
      ?.slice(key.length + 1);

const equals =
  (part: Part, value: string): RequestTest =>
  (request) =>
    part(request) === value;

function matches(name: string, part: Part, source: string): RequestTest | string {
  const flags = source.includes('(?i)') ? 'i' : '';
  try {
    const pattern = new LinearRegExp(
      source.replaceAll('(?i)', '').replaceAll('(?P<', '(?<'),
      flags,
    );
    return (request) => {
      const text = part(request);
      return text !== undefined && pattern.test(text);
    };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const flaw = /^[*+?]/.test(source)
      ? `missing argument to repetition operator: \`${source[0]}\``
      : `missing closing ${source.includes('(') ? ')' : ']'}: \`${source}\``;
    return `compiling ${name} matcher: error parsing regexp: ${flaw}`;
  }
}

/** Combines the tests for several values, or returns the first error. */
function combined(tests: readonly (RequestTest | string)[], how: 'some' | 'every') {
  const error = tests.find((test) => typeof test === 'string');
  return (
    error ?? ((request: RoutedRequest) => (tests as RequestTest[])[how]((test) => test(request)))
  );
}

const anyOf =
  (matcher: (word: string) => RequestTest | string): Matcher =>
  (words) =>
    combined(words.map(matcher), 'some');

const allPairs =
  (matcher: (name: string, value: string) => RequestTest | string): Matcher =>
  (words) =>
    words.length % 2 === 1
      ? `mux: number of parameters must be multiple of 2, got [${words.join(' ')}]`
      : combined(
          words.flatMap((name, i) => (i % 2 === 0 ? matcher(name, words[i + 1]!) : [])),
          'every',
        );

const taking =
  (
    counts: readonly number[],
    matcher: (first: string, second: string) => RequestTest | string,
  ): Matcher =>
  (words) =>
    counts.includes(words.length)
      ? matcher(words[0]!, words[1] ?? '')
      : `unexpected number of parameters; got ${words.length}, expected one of [${counts.join(' ')}]`;

const host = (name: string) => equals(hostOf, name.toLowerCase().replace(/\.$/, ''));
const method = (name: string) => equals((request) => request.method, name.toUpperCase());
const header = (name: string, value: string) => equals(headerOf(name), value);
const headerRegexp = (name: string, source: string) =>
  matches('HeaderRegexp', headerOf(name), source);

const bitsOf = (address: string) =>
  address
    .split('.')
    .map((part) => Number(part).toString(2).padStart(8, '0'))
    .join('');

/** Whether an IPv4 address is in a range such as `10.0.1.2/24`, or equals a plain address. */
export function isInRange(address: string, range: string): boolean {
  const [base = '', length = '32'] = range.split('/');
  return bitsOf(address).startsWith(bitsOf(base).slice(0, Number(length)));
}

const clientIp = (range: string): RequestTest | string =>
  addrError(range) && prefixError(range)
    ? `initializing IP checker for ClientIP matcher: parsing CIDR trusted IPs <nil>: invalid CIDR address: ${range}`
    : ({ peer }) => !range.includes(':') && isInRange(peer.address, range);

/** The pattern for a template of version 2, such as `/users/{id:[0-9]+}`. */
const templateSource = (template: string, fallback: string) =>
  template.replace(/\{[^:{}]*(?::((?:[^{}]|\{[^{}]*\})*))?\}|[^\w/]/g, (all, own?: string) =>
    all.length === 1 ? `\\${all}` : `(?:${own ?? fallback})`,
  );

const pathTemplate = (end: string) => (path: string) =>
  path.startsWith('/')
    ? matches('Path', pathOf, `^${templateSource(path, '[^/]+')}${end}`)
    : `mux: path must start with a slash, got ${JSON.stringify(path)}`;

const path = (test: (own: string, wanted: string) => boolean) =>
  taking([1], (wanted) =>
    wanted.startsWith('/')
      ? (request) => test(pathOf(request)!, wanted)
      : `path ${JSON.stringify(wanted)} does not start with a '/'`,
  );

export const MATCHERS: Readonly<Record<2 | 3, Readonly<Record<string, Matcher>>>> = {
  2: {
    Host: anyOf(host),
    HostHeader: anyOf(host),
    HostRegexp: anyOf((name) =>
      matches('HostRegexp', hostOf, `(?i)^${templateSource(name, '[^.]+')}$`),
    ),
    ClientIP: anyOf(clientIp),
    Path: anyOf(pathTemplate('$')),
    PathPrefix: anyOf(pathTemplate('')),
    Method: anyOf(method),
    Headers: allPairs(header),
    HeadersRegexp: allPairs(headerRegexp),
    Query: (words) =>
      allPairs((key, value) => equals(queryOf(key), value))(
        words.flatMap((word) => word.split('=')),
      ),
  },
  3: {
    Host: taking([1], (name) =>
      name.startsWith('*')
        ? matches(
            'Host',
            hostOf,
            name === '*' ? '' : `(?i)^${templateSource(`{any}${name.slice(1)}`, '[^.]+')}$`,
          )
        : host(name),
    ),
    HostRegexp: taking([1], (source) => matches('HostRegexp', hostOf, source)),
    ClientIP: taking([1], clientIp),
    Path: path((own, wanted) => own === wanted),
    PathPrefix: path((own, wanted) => own.startsWith(wanted)),
    PathRegexp: taking([1], (source) => matches('PathPrefix', pathOf, source)),
    Method: taking([1], method),
    Header: taking([2], header),
    HeaderRegexp: taking([2], headerRegexp),
    Query: taking([1, 2], (key, value) => equals(queryOf(key), value)),
    QueryRegexp: taking([1, 2], (key, source) => matches('QueryRegexp', queryOf(key), source)),
  },
};
