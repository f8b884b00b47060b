/** Private keys and other files of secrets, recognized by their names and by their contents. */
import { baseOf } from '../../lib/go-compat/index.ts';

const KEY_NAME =
  /^id_(rsa|dsa|ecdsa|ed25519)(_sk)?$|\.(key|p8|p12|pfx|ppk|jks|keystore)$|key\.(pem|der)$/i;
const PUBLIC = /-----BEGIN [A-Z ]*(PUBLIC KEY|CERTIFICATE)/;
const KEY_START = /^(PuTTY-User-Key-File-\d|AGE-SECRET-KEY-1[A-Z\d]{50})/m;
export const KEY_BEGINS = String.raw`-{4}[- ]BEGIN [A-Z\d ]{0,30}PRIVATE KEY(?: BLOCK)?[- ]-{4}`;
/** The key between the markers. Code that only mentions the markers has no long run of Base64. */
const PEM_KEY = new RegExp(`(?<=${KEY_BEGINS})(?:(?!-{4})[^]){40,20000}(?=-{4}[- ]END )`, 'g');
const BASE64 = /[A-Za-z\d+/]{40}/;

/** Replaces the keys that a text has between PEM's markers. The line breaks around them stay. */
export function replaceKeys(text: string, replace: (key: string) => string): string {
  if (!text.includes('PRIVATE KEY')) return text;
  return text.replace(PEM_KEY, (body) => {
    if (!BASE64.test(body)) return body;
    const start = /^(?:\s|\\[rn])*/.exec(body)![0];
    const end = /(?:\s|\\[rn]){0,80}$/.exec(body)![0];
    return start + replace(body.replace(/\s|\\[rn]/g, '')) + end;
  });
}

/** Whether a file is a key, rather than code or settings that contain one. */
export function isKeyFile(path: string, text: string): boolean {
  const isPem = /^\s*(-{4}[- ]BEGIN |Bag Attributes)/.test(text) || /\.pem$/i.test(path);
  if (isPem && /BEGIN [A-Z\d ]{0,30}PRIVATE KEY/.test(text)) return true;
  return KEY_START.test(text.slice(0, 500)) || (KEY_NAME.test(baseOf(path)) && !PUBLIC.test(text));
}

const LOGINS_NAME =
  /^(\.env(\.\w+)?|\.(npmrc|netrc|pypirc|pgpass|git-credentials)|.*[_-]key|(.*[._-])?(secret|credential|password|token)s?(\.(txt|json|ya?ml|env))?)$/i;

/** Whether a file's name alone suggests that it has secrets. */
export const isSecretFileName = (path: string): boolean =>
  KEY_NAME.test(baseOf(path)) || LOGINS_NAME.test(baseOf(path));
