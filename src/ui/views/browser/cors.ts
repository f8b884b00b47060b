/**
 * CORS as Chrome applies it, except that preflights aren't cached. e2e/recordings/cors has Chrome's behavior.
 * Untranslated: Chrome's messages, which a learner searches the web for.
 */
import type { CorsNeed } from '../../../model/why/index.ts';
import type { Answer, Sent } from './curl.ts';

export interface Refusal {
  readonly text: string;
  /** The header that the response lacks. Undefined if a preflight's status is the reason. */
  readonly need?: CorsNeed;
}

const ORIGIN = 'Access-Control-Allow-Origin';
const CREDENTIALS = 'Access-Control-Allow-Credentials';
const METHODS = 'Access-Control-Allow-Methods';
const HEADERS = 'Access-Control-Allow-Headers';
const SAFE_METHOD = /^(GET|HEAD|POST)$/;
const SAFE_NAME = /^(accept|accept-language|content-language|origin)$/;
const SAFE_TYPE = /^(text\/plain|multipart\/form-data|application\/x-www-form-urlencoded)\s*(;|$)/i;
const SAFE_RESPONSE_NAME =
  /^(cache-control|content-(language|length|type)|expires|last-modified|pragma)$/;

/** The names of the headers that only a preflight can allow, in order. */
const unsafeNames = ({ headers }: Sent) =>
  [...headers]
    .filter(([name]) => !SAFE_NAME.test(name))
    .filter(([name, value]) => !(name === 'content-type' && SAFE_TYPE.test(value)))
    .filter(([name, value]) => !(name === 'range' && /^bytes=\d+-\d*$/.test(value)))
    .map(([name]) => name);

/** Whether a header's list has the item. For a request with credentials, `*` is no wildcard. */
function lists(header: string | null, item: string, { hasCookies }: Sent): boolean {
  const items = (header ?? '').split(/\s*,\s*/);
  return items.includes(item) || (!hasCookies && items.includes('*'));
}

/** The preflight of a cross-origin request, if it needs one. */
export function preflightOf(sent: Sent): Sent | undefined {
  const names = unsafeNames(sent).join();
  if (names === '' && SAFE_METHOD.test(sent.method)) return undefined;
  const headers = new Headers({
    origin: sent.headers.get('origin')!,
    'access-control-request-method': sent.method,
    ...(names && { 'access-control-request-headers': names }),
  });
  return { url: sent.url, method: 'OPTIONS', headers, hasCookies: false };
}

function originText(allowed: string | null): string {
  if (allowed === null) return `No '${ORIGIN}' header is present on the requested resource.`;
  if (allowed === '*')
    return `The value of the '${ORIGIN}' header in the response must not be the wildcard '*' when the request's credentials mode is 'include'.`;
  const fault = /[ ,]/.test(allowed)
    ? `contains multiple values '${allowed}', but only one is allowed`
    : URL.canParse(allowed) || allowed === 'null'
      ? `has a value '${allowed}' that is not equal to the supplied origin`
      : `contains the invalid value '${allowed}'`;
  return `The '${ORIGIN}' header ${fault}. Have the server send the header with a valid value.`;
}

/** The reason why the page may not read the response. */
export function refusalOf(sent: Sent, { headers }: Answer): Refusal | undefined {
  const origin = sent.headers.get('origin')!;
  const allowed = headers.get(ORIGIN);
  if (allowed !== origin && (allowed !== '*' || sent.hasCookies))
    return { text: originText(allowed), need: { header: ORIGIN, value: origin } };
  const credentials = headers.get(CREDENTIALS) ?? '';
  if (!sent.hasCookies || credentials === 'true') return undefined;
  return {
    text: `The value of the '${CREDENTIALS}' header in the response is '${credentials}' which must be 'true' when the request's credentials mode is 'include'.`,
    need: { header: CREDENTIALS, value: 'true' },
  };
}

/** The reason why the request may not be sent, given the response to its preflight. */
export function preflightRefusalOf(sent: Sent, answer: Answer): Refusal | undefined {
  const { status, headers } = answer;
  const failed =
    status >= 300 && status < 400 && headers.has('location')
      ? { text: 'Redirect is not allowed for a preflight request.' }
      : (refusalOf(sent, answer) ??
        (status >= 300 && { text: 'It does not have HTTP ok status.' }));
  if (failed)
    return {
      ...failed,
      text: `Response to preflight request doesn't pass access control check: ${failed.text}`,
    };
  const unlisted = (what: string, header: string, value: string) => ({
    text: `${what} ${value} is not allowed by ${header} in preflight response.`,
    need: { header, value },
  });
  if (!SAFE_METHOD.test(sent.method) && !lists(headers.get(METHODS), sent.method, sent))
    return unlisted('Method', METHODS, sent.method);
  const allowed = headers.get(HEADERS)?.toLowerCase() ?? '';
  const name = unsafeNames(sent).find((each) => !lists(allowed, each, sent));
  return name ? unlisted('Request header field', HEADERS, name) : undefined;
}

/** The response headers that a page of another origin may read. */
export function exposedHeaders(sent: Sent, { headers }: Answer): Headers {
  const exposed = headers.get('access-control-expose-headers')?.toLowerCase() ?? '';
  return new Headers(
    [...headers].filter(([name]) => SAFE_RESPONSE_NAME.test(name) || lists(exposed, name, sent)),
  );
}

/** Chrome's console message. `first` is the URL before any redirect. */
export function blockedText(kind: string, { url, headers }: Sent, first: URL, { text }: Refusal) {
  const redirected = first.href === url.href ? '' : ` (redirected from '${first.href}')`;
  return `Access to ${kind} at '${url.href}'${redirected} from origin '${headers.get('origin')}' has been blocked by CORS policy: ${text}`;
}
