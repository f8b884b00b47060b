/**
 * The secrets in a text, known by a name before them, by their place in a URL or a command, or by their format.
 */
import { KEY_BEGINS } from './files.ts';
import { isSecretName } from './names.ts';

/** Gives the text that replaces a secret. `name` is its variable, flag or option, or '' if it has none. */
export type Replace = (secret: string, name: string) => string;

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
  // A password may have an at sign, but one in the query or in the next URL of a list doesn't end it.
  /(:\/\/[^\s/:]{0,200}:)(?!\d+(?:\/|,\w+:\/\/))((?:(?!:\/\/|\?\w+=)\S){1,500}|[^\s@]{1,500})(?=@)/g,
  // A token as the user, as Git hosts take it.
  /(\bhttps?:\/\/|:\/\/(?=[\w-]{20}))([\w-]{1,200})(?=@)/g,
  // The address of Go's MySQL driver.
  /((?<![\w-])[\w-]{1,99}:)(\S{1,500})(?=@(?:tcp|unix)\()/g,
  new RegExp(String.raw`(\bredis-cli\b[^\n|;&]{0,200}? -a +["']?)(${VALUE})`, 'g'),
  new RegExp(String.raw`(\b(?:mysql|mariadb)[\w-]*\b[^\n|;&]{0,200}? -p["']?)(${VALUE})`, 'g'),
  new RegExp(String.raw`(\bmongo\w*\b[^\n|;&]{0,200}? -p *["']?)(${VALUE})`, 'g'),
  new RegExp(
    String.raw`(\bcurl\b[^\n|;&]{0,200}? (?:-u|--user)[ =]?["']?[^\s:]{0,99}:)(${WORD})`,
    'g',
  ),
  /(\bBearer )([\w.~+/=-]{8,})/g,
  /((?<!\$))(\$+(?:2[aby]|apr1|[56]|argon2\w*)\$[\w$./+=,-]{8,})/g,
  new RegExp(String.raw`(${KEY_BEGINS}\s*)([^-]*[^\s-])`, 'g'),
];

export const isFlag = (word: string): boolean => FLAG.test(word);

function replaceByName(text: string, replace: Replace, isFile: boolean): string {
  let result = '';
  let done = 0;
  for (const { 0: name, index } of text.matchAll(NAME)) {
    if (index < done || !isSecretName(name)) continue;
    const before = text.slice(Math.max(0, index - 40), index);
    // The user of a URL, which isn't an assignment either.
    if (before.endsWith('//')) continue;
    const isKey = isFile && /(^|\n)[ \t]*$/.test(before);
    const isDirective = isFile && !BEFORE_A_NAME.test(before) && !DIRECTIVE.test(name);
    const patterns = [isKey && ASSIGNED_LINE, ASSIGNED, (isDirective || isFlag(name)) && ARGUMENT];
    const end = index + name.length;
    const [match] = patterns.flatMap((pattern) => {
      const found = pattern && Object.assign(pattern, { lastIndex: end }).exec(text);
      return found ? [found] : [];
    });
    if (!match) continue;
    result += text.slice(done, end) + match[1]! + replace(match[2]!, name);
    done = end + match[0].length;
  }
  return result + text.slice(done);
}

export const replaceByFormat = (text: string, replace: Replace): string =>
  BY_FORMAT.reduce(
    (rest, pattern) =>
      rest.replace(pattern, (_, start: string, value: string) => start + replace(value, '')),
    text,
  );

/** In a file, a plain word can name the value after it, as in `requirepass hunter2`. */
export function replaceSecrets(text: string, replace: Replace, isFile = false): string {
  const byDefault = text.replace(
    /(\$\{(\w+):?-)([^{}]*)/g,
    (whole, start: string, name: string, value: string) =>
      isSecretName(name) ? start + replace(value, name) : whole,
  );
  return replaceByFormat(replaceByName(byDefault, replace, isFile), replace);
}
