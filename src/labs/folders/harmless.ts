/** The forms of values that are plainly harmless. Whether a part of them looks random is a separate question. */
import { isKnownWord } from '../../model/secrets/index.ts';

const WORD = /^[\p{L}\p{N}_][\p{L}\p{N}_.+-]{0,63}$/u;
/** A usual form of passwords, as in `Summer2024`. */
const WORD_AND_NUMBER = /^\p{L}{4,}\d{3,}$/u;
const NUMBER = /^[+~^<>-]?[\d.]+%?$|^[\d*/-]+$/;
const FLAG = /^--?[a-z][\w.:+-]*$/i;
/** Also an image reference, a mount, a port mapping, a media type or a network. */
const PATH = /^(?=.*[/\\])([\p{L}\p{N}_.~*:/\\+-]|(?<=^|\/)@)+$|^[.~:-]+$/u;
const PORTS = /^\d*(:[\d-]+)+$/;
const IPV6 = /^\[?(::1?|f[cde][\da-f]{2}:[\da-f:]+)\]?(:\d+|\/\d+)?$/i;
const IPV4 = /^\d+\.\d+\.\d+\.\d+$/;
const PRIVATE_IPV4 = /^(0|10|127|192\.168|172\.(1[6-9]|2\d|3[01])|169\.254|22[4-9]|23\d|255)\./;
const LOCAL_NAME =
  /^[\w-]*$|^tasks\.[\w-]+$|^[\w.*-]*\.(localhost|local|localdomain|internal|test)$/i;
/** The end of a domain. Two letters are a country, unless they are a usual file extension. */
const DOMAIN =
  /\.(com|net|org|edu|gov|info|biz|dev|app|cloud|tech|xyz|site|online|shop|store|(?!py|js|ts|sh|rb|db|md|go|cs|gz|so)[a-z]{2})$/i;
const NAMES_A_HOST = /(HOST(NAME)?|DOMAIN|ADDR(ESS)?|SERVER|ENDPOINT|UR[LI]|ORIGIN|IP)S?$/i;
/** The values of these have dots and colons, but are no addresses and no logins. */
const NAMES_CODE = /IMAGE|TAG|VERSION|MODULE|CLASS|ENGINE|FILE|(^|_)APP$/i;

/** Its groups: the scheme, the login, the host with its port, the path, and the query with the fragment. */
export const URL_PARTS = /^([a-z][\w+:.-]{0,40}:\/\/)(?:([^/@]*)@)?([^/?#]*)([^?#]*)(.*)$/is;
export const EMAIL = /^[\w.+-]+@([\w.-]+)$/;

export function isLocalAddress(address: string): boolean {
  const host = address.replace(/:\d+$/, '');
  return IPV6.test(address) || (IPV4.test(host) ? PRIVATE_IPV4.test(host) : LOCAL_NAME.test(host));
}

/** Whether an item is the address of a host elsewhere, with or without a port. `name` is its variable. */
export function isRemoteHost(item: string, name: string): boolean {
  const [, host, port] = /^([\w*-]*(?:\.[\w-]+)+)(:\d+|\/\d+)?$/.exec(item) ?? [];
  if (host === undefined || isLocalAddress(host) || NAMES_CODE.test(name)) return false;
  if (IPV4.test(host)) return true;
  return (
    /[a-z]$/i.test(host) && (port !== undefined || DOMAIN.test(host) || NAMES_A_HOST.test(name))
  );
}

export function isTimeZone(value: string): boolean {
  if (!/^[A-Z][a-z]+\/[\w/+-]+$/.test(value)) return false;
  try {
    return !!new Intl.DateTimeFormat('en', { timeZone: value });
  } catch {
    return false;
  }
}

/** An image with a tag, a host with a port, or a module with an object, rather than a user with a password. */
function isPair(item: string, name: string): boolean {
  const [left = '', right = '', ...more] = item.split(':');
  const isTag =
    /^v?\d|\.ya?ml$/.test(right) || isKnownWord(right.split('-')[0]!) || NAMES_CODE.test(name);
  return (
    WORD.test(left) &&
    (right === '' || (WORD.test(right) && isTag)) &&
    more.every((port) => /^\d+$/.test(port))
  );
}

/** Whether one item of a list has a harmless form. URLs and remote hosts are the caller's job. */
export function isPlain(item: string, name: string): boolean {
  if (WORD.test(item)) return !WORD_AND_NUMBER.test(item) || NAMES_CODE.test(name);
  return (
    item === '' ||
    [NUMBER, FLAG, PATH, PORTS, IPV6].some((form) => form.test(item)) ||
    isPair(item, name) ||
    isLocalAddress(EMAIL.exec(item)?.[1] ?? item)
  );
}
