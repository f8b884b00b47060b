/**
 * The secrets in env files. Docker, Compose, shells and dotenv libraries each have their own syntax, so this reads
 * whatever any of them takes for a variable, and lines that are commented out.
 */
import { baseOf } from '../../lib/go-compat';
import { isSecretName } from '../../model';

/** Gives the text that replaces a secret. `name` is its variable. */
export type Replace = (secret: string, name: string) => string;

const ENV_NAME = /^\.env([._-]|$)|\.env(\.|$)|^env\.list$|^\.(envrc|flaskenv|npmrc)$/i;
/** Templates are meant to be public, and programs only have a similar name. */
const NOT_ENV = /[._-](example|sample|template|dist)(\.|$)|\.([cm]?[jt]sx?|py|php|rb|go|md|json)$/i;

export const isEnvFile = (path: string): boolean =>
  ENV_NAME.test(baseOf(path)) && !NOT_ENV.test(baseOf(path));

/** Its groups: all before the value, the name, and the value in each kind of quotes or in none. */
const ASSIGNMENT =
  /^([\ufeff \t#]*(?:(?:export|set) +|\$env:|\/\/\S+\/:)?([\p{L}\p{N}_.[\]-]+)[ \t]*[=:][ \t]*)(?:(?:"((?:[^"\\]|\\[^])*)"|'((?:[^'\\]|\\[^])*)'|`([^`]*)`)(?=[ \t;]*(?:#|$))|(.*?)(?=[ \t]#|$))/gimu;

function mapValues(text: string, change: (value: string, name: string, quote: string) => string) {
  return text.replace(
    ASSIGNMENT,
    (_, head: string, name: string, ...[double, single, back, bare]: (string | undefined)[]) => {
      const quote =
        bare !== undefined ? '' : double !== undefined ? '"' : single !== undefined ? "'" : '`';
      const value = double ?? single ?? back ?? bare!.trimEnd();
      return head + quote + change(value, name, quote) + quote + (bare?.slice(value.length) ?? '');
    },
  );
}

export function variablesIn(text: string): Map<string, string> {
  const variables = new Map<string, string>();
  mapValues(text.replace(/^[ \t]*#.*/gm, ''), (value, name) => (variables.set(name, value), value));
  return variables;
}

/** Switches, and the places where a secret is kept. */
const SETTING = /^(true|false|yes|no|on|off|none|null|0|1|(\/run\/secrets|\.\.?)\/[\w./-]+|)$/i;
/** A quantity, as in `ACCESS_TOKEN_EXPIRE_MINUTES=30`. */
const QUANTITY =
  /(^|_)(EXPIR\w*|LIFE\w*|MIN|MAX|LIMIT|SIZE|ROUNDS|DURATION|VALIDITY|AGE|SECONDS|MINUTES|HOURS|DAYS)(_\w+)?=\d+ ?[a-z]{0,7}$/i;
const isSetting = (name: string, value: string) =>
  SETTING.test(value) || QUANTITY.test(`${name}=${value}`);

/** Other text after a dollar sign, as in `$ecret`, is more likely a password than a variable. */
const REFERENCE = /^\$(?:\{(\w+)(?::?\?[^}]*)?\}|([A-Z_]+))$/;

/** Its groups: all before the password, and the password. */
const PASSWORD_PLACES = [
  /(:\/\/[^\s:/]*:)([^\s/]+(?=@)|(?!\d+\/)[^\s@]{1,200}(?=@))/g,
  // A token as the user, as Git hosts take it.
  /(:\/\/)([\w-]{20,})(?=@)/g,
  // The address of Go's MySQL driver.
  /^([\w-]+:)(\S+)(?=@(?:tcp|unix)\()/g,
];
/** A parameter of a URL, a connection string, a command line or JSON. */
const PARAMETER = /((?<![\w.-])([\w.-]+)(?:=["']?|": ?"))([^\s&;"'?]+)/g;

function decoded(password: string): string {
  try {
    return decodeURIComponent(password);
  } catch {
    return password;
  }
}

function hidden(password: string, name: string, replace: Replace): string {
  const secret = decoded(password);
  const next = REFERENCE.test(password) ? secret : replace(secret, name);
  return next === secret ? password : next;
}

export const replaceInUrls = (text: string, name: string, replace: Replace): string =>
  PASSWORD_PLACES.reduce(
    (rest, place) =>
      rest.replace(
        place,
        (_, head: string, password: string) => head + hidden(password, name, replace),
      ),
    text,
  );

const replaceInParameters = (text: string, name: string, replace: Replace) =>
  text.replace(PARAMETER, (whole, head: string, key: string, value: string) =>
    (isSecretName(key) || /^pwd$/i.test(key)) && !isSetting(key, value)
      ? head + hidden(value, name, replace)
      : whole,
  );

/** The variables that secrets are taken from, as in `DB_PASSWORD=${MAIN}` and `db://me:${MAIN}@db`. */
export function secretSources(text: string): string[] {
  return [...variablesIn(text)].flatMap(([name, value]) => {
    const password = isSecretName(name) ? value : /:(\$[\w{}]+)@/.exec(value)?.[1];
    const [, braced, bare] = REFERENCE.exec(password ?? '') ?? [];
    return braced ?? bare ?? [];
  });
}

/** `secretNames` are variables that hold secrets whatever their names say. */
export function replaceInEnvFile(text: string, secretNames: ReadonlySet<string>, replace: Replace) {
  const variables = mapValues(text, (value, name, quote) => {
    if (!isSecretName(name) && !secretNames.has(name))
      return replaceInParameters(replaceInUrls(value, name, replace), name, replace);
    if (isSetting(name, value) || (quote !== "'" && REFERENCE.test(value))) return value;
    const secret = quote === '"' ? value.replace(/\\(["\\$])/g, '$1') : value;
    const next = replace(secret, name);
    return next === secret ? value : next;
  });
  // Comments may have URLs too.
  return replaceInUrls(variables, 'password', replace);
}
