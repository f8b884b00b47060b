/**
 * Parsing of `-H`, DOCKER_HOST and a context's host (docker/cli opts/hosts.go, cli/connhelper/ssh): pure
 * functions from text to address, with Go's error messages.
 */
import { goQuote } from '../../../lib/go-compat/index.ts';
import { CliError } from '../errors.ts';

export const LOCAL_HOST = 'unix:///var/run/docker.sock';

/** Splits an authority as Go's net/url does. An IPv6 address loses its brackets. */
function splitAuthority(text: string): { readonly host: string; readonly port: string } {
  const [, bracketed, plain, port] = /^(?:\[([^\]]*)\]|([^:/]*))(?::([^/]*))?$/.exec(text) ?? [];
  return { host: bracketed ?? plain ?? text, port: port ?? '' };
}

/** Parses a `tcp://` address and fills in the client's defaults (`ParseTCPAddr`). */
function parseTcp(rest: string, whole: string): string {
  if (rest === '') return 'tcp://localhost:2375';
  if (rest.includes('://')) throw new CliError(`Invalid proto, expected tcp: ${rest}`);
  const [, authority = '', path = ''] = /^([^/]*)(\/.*)?$/.exec(rest) ?? [];
  const { host, port } = splitAuthority(authority);
  if (port !== '' && !/^\d+$/.test(port))
    throw new CliError(
      `parse ${goQuote(`tcp://${rest}`)}: invalid port ${goQuote(`:${port}`)} after host`,
    );
  if (/\s/.test(host)) throw new CliError(`Invalid bind address format: ${whole}`);
  const name = host === '' ? 'localhost' : host.includes(':') ? `[${host}]` : host;
  return `tcp://${name}:${port === '' ? '2375' : port}${path}`;
}

/**
 * Expands the input to a full host URL, like docker/cli's `ParseHost`. With `secure`, the default is the TLS port.
 */
export function parseHost(text: string, secure: boolean): string {
  const host = text.trim();
  if (host === '') return secure ? 'tcp://localhost:2376' : LOCAL_HOST;
  const [, protocol = 'tcp', rest = ''] = /^(?:([^:]*):\/\/)?([\s\S]*)$/.exec(host) ?? [];
  switch (protocol) {
    case 'tcp':
      return parseTcp(rest, host);
    case 'unix':
      if (rest.includes('://')) throw new CliError(`Invalid proto, expected unix: ${rest}`);
      return rest === '' ? LOCAL_HOST : `unix://${rest}`;
    case 'npipe':
    case 'fd':
    case 'ssh':
      return host;
    default:
      throw new CliError(`Invalid bind address format: ${host}`);
  }
}

export interface SshTarget {
  readonly user: string;
  readonly host: string;
  readonly port: string;
}

/** Parses an `ssh://` URL, like docker/cli's `ssh.ParseURL`. */
export function parseSsh(url: string): SshTarget {
  const bad = (why: string) => new CliError(`ssh host connection is not valid: ${why}`);
  const [, authority = '', path = '', query = '', fragment = ''] =
    /^ssh:\/\/([^/?#]*)([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/.exec(url) ?? [];
  const [, user = '', password, place = ''] =
    /^(?:([^@:]*)(?::([^@]*))?@)?(.*)$/.exec(authority) ?? [];
  if (password !== undefined) throw bad('plain-text password is not supported');
  const { host, port } = splitAuthority(place);
  if (host === '') throw bad('no host specified');
  if (path !== '') throw bad(`extra path after the host: ${goQuote(path)}`);
  if (query !== '') throw bad(`extra query after the host: ${goQuote(query)}`);
  if (fragment !== '') throw bad(`extra fragment after the host: ${goQuote(fragment)}`);
  return { user, host, port };
}
