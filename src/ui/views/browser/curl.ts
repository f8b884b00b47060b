/**
 * HTTP exchanges of the built-in browser. Each one runs `curl` on a node, so none can leave the cluster.
 * Untranslated: commands, and Chrome's error codes.
 */
import { singleQuote, toBase64 } from '../../../lib/base/index.ts';
import { simulated } from '../../state/cluster.ts';

export interface Sent {
  readonly url: URL;
  readonly method: string;
  readonly headers: Headers;
  readonly body?: Uint8Array | undefined;
  readonly hasCookies: boolean;
}

export interface Answer {
  /** 0 if there is no response. */
  readonly status: number;
  readonly headers: Headers;
  readonly body: Uint8Array;
  /** Chrome's error code, such as `net::ERR_CONNECTION_REFUSED`; '' if the response is complete. */
  readonly error: string;
  /** Virtual time. */
  readonly startedAt: number;
  readonly endedAt: number;
}

/** Chrome's error codes for curl's messages. The first match counts. */
const ERRORS: readonly (readonly [RegExp, string])[] = [
  [/^curl: \(6\)/m, 'NAME_NOT_RESOLVED'],
  [
    /failed: (No route to host|Network is unreachable)\n.*\n(.*\n)?curl: \(7\)/,
    'ADDRESS_UNREACHABLE',
  ],
  [/^curl: \(7\)/m, 'CONNECTION_REFUSED'],
  [/^curl: \(28\)|Recv failure: Connection timed out/m, 'CONNECTION_TIMED_OUT'],
  [/^curl: \(52\)/m, 'EMPTY_RESPONSE'],
  [/^curl: \(56\).* alert /m, 'BAD_SSL_CLIENT_AUTH_CERT'],
  [/^curl: \(56\)/m, 'CONNECTION_RESET'],
  [/^curl: \(35\).*SSL_ERROR_SYSCALL/m, 'CONNECTION_CLOSED'],
  [/^curl: \(35\)/m, 'SSL_PROTOCOL_ERROR'],
  [/^curl: \(60\).*(expired|not yet valid)/m, 'CERT_DATE_INVALID'],
  [/^curl: \(60\).*target host name/m, 'CERT_COMMON_NAME_INVALID'],
  [/^curl: \(60\)/m, 'CERT_AUTHORITY_INVALID'],
  [/^curl: \(18\).*outstanding/m, 'INCOMPLETE_CHUNKED_ENCODING'],
  [/^curl: \(18\)/m, 'CONTENT_LENGTH_MISMATCH'],
  [/^curl: \(1\).*HTTP\/0\.9/m, 'INVALID_HTTP_RESPONSE'],
  [/^curl: /m, 'FAILED'],
];

/** Cookies by host. */
const jar = new Map<string, Map<string, string>>();

function commandOf({ url, method, headers, body }: Sent, cookies: Map<string, string>): string {
  const args = [
    ...(method === 'HEAD' ? ['-I'] : ['-i', '-X', method]),
    ...(cookies.size > 0 ? ['-b', [...cookies].map((each) => each.join('=')).join('; ')] : []),
    ...[...headers].flatMap((header) => ['-H', header.join(': ')]),
    // A header without a value removes curl's default.
    ...(body && !headers.has('content-type') ? ['-H', 'Content-Type:'] : []),
    ...(body ? ['-H', 'Expect:', '--data-binary', '@-'] : []),
    url.href,
  ];
  // Only `-v` tells a refused connection from an unreachable address.
  return `${body ? 'base64 -d | ' : ''}curl -sSgv ${args.map(singleQuote).join(' ')} | base64 -w0`;
}

export async function curl(node: string, sent: Sent): Promise<Answer> {
  const { url, body, hasCookies } = sent;
  const cookies = (hasCookies && jar.get(url.host)) || new Map<string, string>();
  if (hasCookies) jar.set(url.host, cookies);
  const { stdout, stderr, exitCode, startedAt, endedAt } = await simulated().exec({
    node,
    command: commandOf(sent, cookies),
    stdin: body ? toBase64(body) : '',
  });
  const [head = '', rest = ''] = atob(stdout).split(/\r\n\r\n(.*)/s);
  const headers = new Headers();
  for (const [, name = '', value = ''] of head.matchAll(/^([\w-]+): *([^\0\r\n]*)/gm)) {
    if (name.toLowerCase() !== 'set-cookie') headers.append(name, value);
    else if (/^[^=;]+=/.test(value)) {
      const [key = '', text = ''] = value.split(';')[0]!.split(/=(.*)/);
      cookies.set(key, text);
    }
  }
  const silence = exitCode === undefined ? 'TIMED_OUT' : 'FAILED';
  const code = ERRORS.find(([text]) => text.test(stderr))?.[1] ?? (head === '' && silence);
  return {
    status: parseInt(head.split(' ')[1] ?? '0'),
    headers,
    body: Uint8Array.from(rest, (each) => each.charCodeAt(0)),
    error: code ? `net::ERR_${code}` : '',
    startedAt,
    endedAt,
  };
}
