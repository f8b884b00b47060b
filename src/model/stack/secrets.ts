/**
 * The secrets in commands, labels, options and configuration files. A secret is known by its name, by its place in
 * a URL or in a client's arguments, or by its format. Once known, it can also be masked where it has no name.
 */
import { isDict } from '../../docker/cli/stack/loader';
import { isSecretName } from '../cluster/names';

export const MASK = 'masked';

/** Switches, and the usual ways of pointing to a secret instead of spelling it out. */
const NOT_A_SECRET =
  /^(|true|false|yes|no|on|off|[01{|>]|\$\$?\(.*|\$\$\{?[A-Z_][A-Z\d_]*\}?|\$http_\w+|\/(run|etc|var)\/[\w./-]+|[\w./-]+\.(key|pem|crt))$/s;

export const isSecret = (name: string, value: string): boolean =>
  isSecretName(name) && !NOT_A_SECRET.test(value);

const NAME = /(?<![\w.$-]|\$\{)[\w.-]+/g;
const FLAG = /^--?[a-z][\w.-]*$/i;
const SCHEME = String.raw`(?:(?:Bearer|Basic|Token) )?`;
/** A word ends before a closing quote or bracket, and before the next entry of a list such as `a=1,b=2`. */
const WORD = String.raw`(?:\$\{[^{}]*\}|(?!["';,)\]}]{1,4}(?:\s|$)|[,;&][\w-]+=)\S)+`;
const VALUE = String.raw`(?<=")(?:\\.|[^"\\\n])*|(?<=')[^'\n]*|${WORD}`;
const after = (separator: string, value = VALUE) =>
  new RegExp(String.raw`(${separator}(?:\\?["'])?${SCHEME})(${value})`, 'iy');
/** `token-service:8080` and `secrets:/data` aren't assignments. */
const ASSIGNED = after(String.raw`["']?(?:=|[ \t]=[ \t]+|:(?![/]|\d{1,5}\b)[ \t]*)`);
const ASSIGNED_LINE = after(
  String.raw`[ \t]*(?:=[ \t]*|:[ \t]+)(?![ \t"'])`,
  String.raw`[^\n;]*[^\s;]`,
);
const ARGUMENT = after(String.raw`(?:[ \t]|\\\n)+(?![ \t]|--|[&|;<>])`);
/** In a proxy's configuration, these words are followed by the name of a server or a route. */
const BEFORE_A_NAME =
  /(\/|\b(upstream|server|\w*backend|frontend|listen|acl|if|server_name|reverse_proxy)[ \t]+)$/;
const DIRECTIVE = /^[a-z]+_(pass(_\w+)?|cache_key)$/;

/** The first group of each pattern is kept, and the second is the secret. */
const BY_FORMAT = [
  /(:\/\/[^\s/:@]{0,200}:)(?!\d+\/)(\S{1,500})(?=@)/g,
  /(\bhttps?:\/\/)([\w-]{1,200})(?=@)/g,
  new RegExp(String.raw`(\bredis-cli\b[^\n|;&]{0,200}? -a +["']?)(${VALUE})`, 'g'),
  new RegExp(String.raw`(\b(?:mysql|mariadb)[\w-]*\b[^\n|;&]{0,200}? -p["']?)(${VALUE})`, 'g'),
  new RegExp(String.raw`(\bmongo\w*\b[^\n|;&]{0,200}? -p *["']?)(${VALUE})`, 'g'),
  new RegExp(
    String.raw`(\bcurl\b[^\n|;&]{0,200}? (?:-u|--user)[ =]?["']?[^\s:]{0,99}:)(${WORD})`,
    'g',
  ),
  /(\bBearer )([\w.~+/=-]{8,})/g,
  /((?<!\$))(\$+(?:2[aby]|apr1|[56]|argon2\w*)\$[\w$./+=,-]{8,})/g,
  /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)([^-]+)/g,
];

export class Secrets {
  private readonly found = new Set<string>();
  private repeats: RegExp | undefined;

  /** `readable` are words that the stack shows anyway, and needs in order to work. */
  constructor(private readonly readable: readonly string[] = []) {}

  /** From now on, also masks `others` and the secrets found so far, wherever they appear as a word. */
  maskRepeats(others: readonly string[], variables: Readonly<Record<string, string>>): void {
    const references = [...this.found].flatMap((value) => value.match(/(?<=\$\{?)\w+/g) ?? []);
    const values = references.flatMap((name) =>
      Object.hasOwn(variables, name) ? variables[name]! : [],
    );
    const patterns = [...new Set([...this.found, ...others, ...values])]
      .filter((value) => value.trim() !== '' && !this.readable.includes(value))
      .sort((a, b) => b.length - a.length)
      .map((value) => value.replace(/\W/g, (mark) => (mark < '\x80' ? `\\${mark}` : mark)));
    if (patterns.length > 0)
      this.repeats = new RegExp(
        `(?<=^|[\\s=:'"]|-[puaU])(?:${patterns.join('|')})(?![\\w.-])`,
        'g',
      );
  }

  /** Masks a setting of a stack file: a text, a list of arguments or of `name=value`, or a mapping. */
  maskSetting(value: unknown, name: string): unknown {
    if (Array.isArray(value)) return this.maskList(value, name);
    if (isDict(value)) {
      const maskEntry = ([key, item]: [string, unknown]) =>
        [key, this.maskSetting(item, isSecretName(name) ? name : key)] as const;
      return Object.fromEntries(Object.entries(value).map(maskEntry));
    }
    if (typeof value === 'string') return this.maskNamed(value, name);
    return typeof value === 'number' && isSecretName(name) ? this.mask(String(value)) : value;
  }

  maskNamed(value: string, name: string): string {
    return isSecretName(name) ? this.mask(value) : this.maskText(value);
  }

  maskFile(text: string): string {
    return this.maskText(text, true);
  }

  /** In a file, a plain word can name the value after it, as in `requirepass hunter2`. */
  maskText(text: string, isFile = false): string {
    const byDefault = text.replace(
      /(\$\{(\w+):?-)([^{}]*)/g,
      (whole, start: string, name: string, value: string) =>
        isSecretName(name) ? start + this.mask(value) : whole,
    );
    const byFormat = BY_FORMAT.reduce(
      (rest, pattern) =>
        rest.replace(pattern, (_, start: string, value: string) => start + this.mask(value)),
      this.maskByName(byDefault, isFile),
    );
    return this.repeats ? byFormat.replace(this.repeats, MASK) : byFormat;
  }

  private maskList(items: readonly unknown[], name: string): unknown[] {
    const isCommand = /^(command|entrypoint|test)$/.test(name);
    // A flag such as -a says nothing without its program. This pass only finds the secrets.
    if (isCommand) this.maskText(items.join(' '));
    return items.map((item, i) => {
      const before = String(items[i - 1]);
      if (FLAG.test(before) && isSecretName(before) && !String(item).startsWith('--'))
        return this.maskSetting(item, before);
      const [, key, value] = /^([\w.-]+)=(.*)$/s.exec(String(item)) ?? [];
      // A shell command can start with an assignment.
      if (key === undefined || (isCommand && !FLAG.test(key)) || isSecretName(name))
        return this.maskSetting(item, name);
      return `${key}=${this.maskNamed(value!, key)}`;
    });
  }

  private maskByName(text: string, isFile: boolean): string {
    let result = '';
    let done = 0;
    for (const { 0: name, index } of text.matchAll(NAME)) {
      if (index < done || !isSecretName(name)) continue;
      const before = text.slice(Math.max(0, index - 40), index);
      // The user of a URL, which isn't an assignment either.
      if (before.endsWith('//')) continue;
      const isKey = isFile && /(^|\n)[ \t]*$/.test(before);
      const isDirective = isFile && !BEFORE_A_NAME.test(before) && !DIRECTIVE.test(name);
      const patterns = [
        isKey && ASSIGNED_LINE,
        ASSIGNED,
        (isDirective || FLAG.test(name)) && ARGUMENT,
      ];
      const end = index + name.length;
      const [match] = patterns.flatMap((pattern) => {
        const found = pattern && Object.assign(pattern, { lastIndex: end }).exec(text);
        return found ? [found] : [];
      });
      if (!match) continue;
      result += text.slice(done, end) + match[1]! + this.mask(match[2]!);
      done = end + match[0].length;
    }
    return result + text.slice(done);
  }

  private mask(value: string): string {
    if (NOT_A_SECRET.test(value)) return value;
    this.found.add(value);
    return MASK;
  }
}
