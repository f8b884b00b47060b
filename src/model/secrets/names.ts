/** The names of secrets, and the values that are no secret even under such a name. */
import { looksRandom } from './random.ts';

const SECRET_WORD =
  /(?<!BY|COM)PASS(?!IVE|_?THROUGH|_?HOST)|SECRET|TOKEN|CREDENTIAL|KEYS?$|KEY_BASE$|(^|_)(PWD?|PAT|PIN|P?SK|MNEMONIC|SALT|PEPPER|COOKIE|SIGNATURE|AUTHORIZATION|(BASIC|MASTER)?AUTH)$/;
/** One of several keys, as in `API_KEY_PROD` and `KEY_2`. `key_buffer_size` is none. */
const QUALIFIED_KEY =
  /(API|PRIVATE|ACCESS|ENCRYPTION|SIGNING|MASTER|LICENSE)_?KEYS?_|(KEY|(^|_)(PWD?|PAT|SK))_?(V?\d+|PROD\w*|DEV|TEST|STAGING|LIVE|OLD|NEW|B(ASE)?64|HEX)$/;
/** Settings about a secret, such as where it is or how long it lasts. */
const ABOUT_A_SECRET = /FILE$|_(NAME|PORT|PATH|DIR|VERSION|STDIN|TTL|TIMEOUT|LENGTH)$/;
/** A proxy's logins, as in Traefik's `basicauth.users` and Caddy's `basic_auth.bob`. */
const LOGINS =
  /(^|\.)((basic|digest)_?auth|auth\.(basic|digest))(\.(?!realm|header|usersfile)[^.]+)?$/i;

/** Takes the name of a variable, flag, label, header or option: `DB_PASSWORD`, `--api-key` or `db.authToken`. */
export function isSecretName(name: string): boolean {
  // The earlier parts of a label are often the names of services.
  const last = name
    .replace(/\.(value|hash)$/i, '')
    .split('.')
    .at(-1)!;
  const words = last.replace(/(?<=[a-z])(?=[A-Z])|-/g, '_').toUpperCase();
  return (
    LOGINS.test(name) ||
    (name !== 'PWD' &&
      (SECRET_WORD.test(words) || QUALIFIED_KEY.test(words)) &&
      !ABOUT_A_SECRET.test(words))
  );
}

const SWITCH = /^(true|false|yes|no|on|off|none|null|0|1|)$/i;
/** The places where a secret is kept. */
const SECRET_PATH = /^(\/(run|etc|var)|\.\.?)\/[\w./-]+$|^[\w./-]+\.(key|pem|crt)$/;
/** A quantity, as in `ACCESS_TOKEN_EXPIRE_MINUTES=30`. */
const QUANTITY =
  /(^|_)(EXPIR\w*|LIFE\w*|MIN|MAX|LIMIT|SIZE|ROUNDS|DURATION|VALIDITY|AGE|SECONDS|MINUTES|HOURS|DAYS)(_\w+)?=\d{1,11} ?(m?s|[mhdwy]|[kmg]i?b?|(sec|second|min|minute|hr|hour|day|week|month|year|bit|byte)s?)?$/i;

/** Whether a value is a switch, a quantity or the path of a secret's file. */
export const isSetting = (name: string, value: string): boolean =>
  SWITCH.test(value) ||
  QUANTITY.test(`${name}=${value}`) ||
  (SECRET_PATH.test(value) && !looksRandom(value));
