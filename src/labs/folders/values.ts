/**
 * The rule for one value: it stays only if it is plainly harmless. Otherwise a stand-in of the same form
 * replaces it, or only its password if the rest is harmless.
 */
import { isSecretName, isSetting, looksRandom, replaceSecrets } from '../../model/secrets/index.ts';
import { EMAIL, isLocalAddress, isPlain, isRemoteHost, isTimeZone, URL_PARTS } from './harmless.ts';
import { STAND_IN } from './stand-ins.ts';

export interface Replacer {
  /** Whether a value or a word is public anyway. */
  readonly isPublic: (text: string) => boolean;
  /** The stand-in of a secret. `name` is its variable. */
  readonly standIn: (secret: string, name: string) => string;
  /** Whether an env file sets a variable. */
  readonly isSet: (name: string) => boolean;
}

/** Its groups: the name in braces, its operator and the operand, or the name without braces. */
const REFERENCE = /\$\{(\w+)(?:(:?[-+?=])((?:[^{}]|\{[^{}]*\})*))?\}|\$([A-Za-z_]\w*)/g;
/** A decided part of a value. Its number is between two private-use characters. */
const PART = /\uE000(\d+)\uE001/g;
const STAND_INS = new RegExp(`${STAND_IN.source}(?:@example\\.com)?`, 'g');
/** An item of a list, of a command line or of JSON. A URL keeps its query, and an IPv6 address its brackets. */
const ITEM = /(?:\[[\da-f]*:[\da-f:]*\]|:\/\/[^\s,;"'[\]]*|[^\s,;"'[\]{}()=&?|])+/gi;
/** A user and a marked password before a host, as in `me:PASSWORD@tcp(db)`. */
const HIDDEN_LOGIN = /^([\w-]+):\uE000\d+\uE001@/;
const LONGEST_HARMLESS = 4096;

function decoded(password: string): string {
  try {
    return decodeURIComponent(password);
  } catch {
    return password;
  }
}

/** The parts of one value that are decided. Marks take their places while the rest is judged. */
class Parts {
  private readonly name: string;
  private readonly replacer: Replacer;
  private readonly parts: { readonly written: string; readonly result: () => string }[] = [];

  constructor(name: string, replacer: Replacer) {
    this.name = name;
    this.replacer = replacer;
  }

  /** `result` is called only if the part is shown, so that no stand-in is made in vain. */
  mark(written: string, result: () => string = () => written): string {
    return `\uE000${this.parts.push({ written: this.written(written), result }) - 1}\uE001`;
  }

  /** Marks a part that gets a stand-in, unless it is public. `shape` gives the stand-in the part's form. */
  secret(part: string, shape = (standIn: string) => standIn, secret = this.written(part)): string {
    const { isPublic, standIn } = this.replacer;
    if (part.replace(PART, '') === '') return part;
    const written = this.written(part);
    return this.mark(part, () => (isPublic(secret) ? written : shape(standIn(secret, this.name))));
  }

  /** Marks the secrets that a name or a format gives away. */
  withSecrets(text: string): string {
    return replaceSecrets(text, (secret, key) => {
      const value = key === '' ? decoded(this.written(secret)) : this.written(secret);
      return isSetting(key, secret) ? secret : this.secret(secret, undefined, value);
    });
  }

  /** Marks the stand-ins of an earlier pass. */
  withStandIns(text: string): string {
    return text.replace(STAND_INS, (standIn) =>
      this.isOwn(standIn) ? this.mark(standIn) : standIn,
    );
  }

  isRandom(text: string): boolean {
    return looksRandom(text.replace(PART, ' '), this.replacer.isPublic);
  }

  result(text: string): string {
    return text.replace(PART, (_, index: string) => this.parts[+index]!.result());
  }

  written(text: string): string {
    return text.replace(PART, (_, index: string) => this.parts[+index]!.written);
  }

  /** A token after the prefix of stand-ins is still a token. */
  private isOwn(standIn: string): boolean {
    const words: readonly string[] = this.name.toLowerCase().match(/[a-z\d]+/g) ?? [];
    return !looksRandom(
      standIn
        .split(/[.-]/)
        .filter((word) => !words.includes(word))
        .join(' '),
    );
  }
}

/** A mark fits wherever a number does: as a port, a host, a word or a part of a path. */
const asNumbers = (text: string) => text.replace(PART, '0');

/** Keeps the form of a URL, an email address or a path, because programs and Compose check it. */
function shapeOf(value: string): (standIn: string) => string {
  const scheme = URL_PARTS.exec(value)?.[1];
  if (scheme && !looksRandom(scheme)) return (standIn) => `${scheme}${standIn}.invalid`;
  if (EMAIL.test(value) && /\.[a-z]{2,}$/.test(value)) return (standIn) => `${standIn}@example.com`;
  // Base64 may start with a slash too.
  const root = /^\.\.?\/|^~\/|^\/(?=[a-z]{3,}\/)/.exec(value)?.[0] ?? '';
  return (standIn) => root + standIn;
}

class Judge {
  private readonly name: string;
  private readonly parts: Parts;

  constructor(name: string, parts: Parts) {
    this.name = name;
    this.parts = parts;
  }

  /** The text with its remote addresses marked, or undefined if anything else in it isn't harmless. */
  list(text: string): string | undefined {
    let isHarmless = true;
    const marked = text.replace(ITEM, (item) => {
      if (URL_PARTS.test(item)) return this.url(item);
      if (isRemoteHost(asNumbers(item), this.name)) return this.parts.secret(item);
      isHarmless &&= isPlain(asNumbers(item.replace(HIDDEN_LOGIN, '$1@')), this.name);
      return item;
    });
    return isHarmless && !this.parts.isRandom(marked) ? marked : undefined;
  }

  /** A local URL keeps each of its parts that is harmless. */
  url(url: string): string {
    const { parts } = this;
    const [, scheme = '', login, host = '', path = '', query = ''] = URL_PARTS.exec(url)!;
    const isLocal = isLocalAddress(asNumbers(host)) && !/[^/]@/.test(path);
    if (!isLocal || parts.isRandom(`${scheme} ${host}`)) return parts.secret(url, shapeOf(url));
    const kept = (part: string) => this.list(part) ?? parts.secret(part);
    const [, user, password] = /^([^:]*)(?::(.*))?$/s.exec(login ?? '')!;
    const safeLogin = kept(user!) + (password === undefined ? '' : `:${parts.secret(password)}`);
    const safe = [
      scheme + (login === undefined ? '' : `${safeLogin}@`) + host,
      this.list(path) ?? `/${parts.secret(path.slice(1))}`,
      query.slice(0, 1) + kept(query.slice(1)),
    ].join('');
    return parts.isRandom(safe) ? parts.secret(url, shapeOf(url)) : safe;
  }
}

export interface Value {
  readonly name: string;
  /** As it is written, without its quotes. */
  readonly text: string;
  readonly quote?: string;
  /** Set if it is a secret, whatever its name says. */
  readonly isSecret?: boolean;
}

/** The variables that secrets are taken from, as in `DB_PASSWORD=${MAIN}` and `db://me:${MAIN}@db`. */
export function secretSources(text: string): string[] {
  const names: string[] = [];
  const withoutDefaults = text.replace(
    REFERENCE,
    (_, braced?: string, ...rest: string[]) => `$${braced ?? rest[2]!}`,
  );
  replaceSecrets(withoutDefaults, (secret) => {
    names.push(...(/^\$(\w+)$/.exec(secret)?.slice(1) ?? []));
    return secret;
  });
  return names;
}

/** Marks the references to other variables. Their defaults are values too. */
function withReferences(value: Value, text: string, parts: Parts, replacer: Replacer): string {
  const inSecrets = new Set(text.includes('$') ? secretSources(text) : []);
  return text.replace(
    REFERENCE,
    (whole, braced?: string, operator?: string, operand?: string, bare?: string) => {
      const name = braced ?? bare!;
      // Other text after a dollar sign, as in `$ecret`, is more likely a password than a variable.
      const isName = braced !== undefined || /^[A-Z_]+$/.test(name);
      const isRandom = looksRandom(
        /[a-z]/.test(name) ? name : name.replaceAll('_', ' '),
        replacer.isPublic,
      );
      if (!replacer.isSet(name) && (!isName || isRandom)) return whole;
      if (!operand) return parts.mark(whole);
      const isSecret = value.isSecret === true || isSecretName(value.name) || inSecrets.has(name);
      const inner = parts.written(operand);
      const safe = () =>
        operator!.endsWith('?')
          ? protectProse(inner, replacer)
          : protectValue({ name, text: inner, isSecret }, replacer);
      return parts.mark(whole, () => `\${${name}${operator!}${safe()}}`);
    },
  );
}

export function protectValue(value: Value, replacer: Replacer): string {
  const { name, text, quote } = value;
  const plain = quote === '"' ? text.replace(/\\(["\\$])/g, '$1') : text;
  const isSecret = value.isSecret === true || isSecretName(name);
  if (isSetting(name, text) || (!isSecret && isTimeZone(text))) return text;
  const whole = () =>
    replacer.isPublic(plain) ? text : shapeOf(plain)(replacer.standIn(plain, name));
  if (text.length > LONGEST_HARMLESS || /[\uE000\uE001]/.test(text)) return whole();

  const parts = new Parts(name, replacer);
  const own = parts.withStandIns(text);
  const referring = quote === "'" && isSecret ? own : withReferences(value, own, parts, replacer);
  // Only references, or a stand-in in one of its shapes.
  const rest = referring.replace(PART, '');
  if (
    referring !== rest &&
    /^([a-z][a-z+:]{0,20}:\/\/|[.~]{0,2}\/)?$/.test(rest) &&
    !parts.isRandom(rest)
  )
    return parts.result(referring);
  const marked = parts.withSecrets(referring);
  const isLogin = /^[\w+:.-]+:\/\/[^\s/]*:\uE000\d+\uE001@\S*$/.test(marked);
  const safe = isSecret && !isLogin ? undefined : new Judge(name, parts).list(marked);
  if (safe === text) return text;
  return safe === undefined || replacer.isPublic(plain) ? whole() : parts.result(safe);
}

/** A value itself, and the secrets in it that other variables may have too. */
export function secretsOf(text: string): string[] {
  const found = [text, text.replace(/\\(["\\$])/g, '$1')];
  replaceSecrets(text, (secret) => (found.push(secret, decoded(secret)), secret));
  const [, , login = '', , path = ''] = URL_PARTS.exec(text) ?? [];
  return [...found, login.split(':')[0]!, path.slice(1)];
}

/** A comment keeps its words, but not its secrets or anything that looks random. */
export function protectProse(text: string, replacer: Replacer): string {
  const name = 'comment';
  if (text.length > LONGEST_HARMLESS || /[\uE000\uE001]/.test(text))
    return ` ${replacer.standIn(text, name)}`;
  const parts = new Parts(name, replacer);
  const referring = withReferences({ name, text }, parts.withStandIns(text), parts, replacer);
  const safe = parts
    .withSecrets(referring)
    .replace(/[^\s#]\S*/g, (word) => (parts.isRandom(word) ? parts.secret(word) : word));
  // A code in groups has spaces.
  return parts.result(
    parts.isRandom(safe) ? safe.replace(/[^\s#].*/s, (all) => parts.secret(all)) : safe,
  );
}
