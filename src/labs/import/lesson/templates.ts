/** Detection of templates: commands with a part that the learner has to replace, such as `docker stop <id>`. */
import { unquoted } from './commands.ts';

const PLACEHOLDERS = [
  /<\p{L}(?:[\p{L}\d_ ./:|'-]{0,60}[\p{L}\d])?>/u,
  /(?<=[\s=])\[-{0,2}[A-Za-z]{2}[\w .:=|-]*\]/,
  /(?<=[\s=])\{(?!(?:worker|manager)-token)[A-Za-z][\w -]*\}/,
  /[\s/]\.\.\.(?:[\s/]|$)(?<!\.\/\.\.\.\s?)|…/,
  /(?<![$\w{])your[\w-]*(?:name|id|user|ip|token|repo|image)\b(?!=)|\/path\/to\/|\/HOST\/PATH/i,
  // A local image's ID. A registry's digest follows an @.
  /(?<=\s)sha256:[\da-f]{12,}/,
  /\b(?:address|ip|name)-of-[\w-]+/,
  /(?<=\s)(?:my-?)?user-?name(?=\/\w)/i,
];
/** A word in capitals that names a kind of thing, unless it is a variable. */
const CAPITALS =
  /(?<=[\s:/.])(?<!(?:-e|--env|--build-arg|echo|printenv|grep|export|unset) )(?:[A-Z]+[_-]){0,4}(?:CONTAINER|IMAGE|SERVICE|NODE)?(?:ID|IP|NAME|USERNAME|IMAGE|CONTAINER|SERVICE|NODE|COMMAND|TAG|PORT|TOKEN|DIRECTORY|PID|TAB)(?=[\s:/]|$)/;
const ABOUT_OBJECTS =
  /\b(?:docker|podman) (?:\w+ )?(exec|logs|inspect|start|stop|restart|kill|rmi?|attach|diff|commit|top|port|tag|history|cp|(?:un)?pause) ([^|;&]*)/;
/** An ID or a generated name. Old lessons have names from word lists that `isGeneratedName` lacks. */
const GENERATED = /^(?:(?=.*\d)(?:[0-9a-f]{2,64}|[0-9a-z]{25})|[a-z]+_[a-z]+)$/;
const NUMERIC_FLAG =
  /(?<!\S)(?:--(?:tail|time|timeout|signal|user|replicas|cpu[\w-]*)|-[ntsu]) \d+\b/g;
/** `unquoted` leaves `_` for a quoted value. */
const QUOTED_FLAG = /(?<!\S)-[\w-]+[ =](?:'[^']*'|"[^"]*"|_(?!\S))/g;

/** The IDs and generated names that a command starts with, which only the author's computer had. */
export function authorsObjects(command: string): string[] {
  const [, verb = '', rest = ''] = ABOUT_OBJECTS.exec(command) ?? [];
  const operands = rest
    .replace(NUMERIC_FLAG, '')
    .replace(QUOTED_FLAG, '')
    .split(/[\s:]+/);
  const hasOtherNames = /\bdocker (?!container)\w+ (rm|inspect|logs)/.test(command);
  const names = operands
    .filter((word) => /^[\w<]/.test(word))
    .slice(0, /^(rm|stop|kill)$/.test(verb) ? undefined : 1);
  const isOwn = (name: string) => GENERATED.test(name) && !(hasOtherNames && name.includes('_'));
  // Among IDs, one may happen to have no digit.
  const isId = (name: string) => /^[a-f]{3}$/.test(name) && names.some(isOwn);
  return names.filter((name) => isOwn(name) || isId(name));
}

/** The words of a template that stand for a value. */
export function blanksIn(command: string): string[] {
  const blanks: string[] = [];
  let rest = unquoted(command);
  for (const { source, flags } of [...PLACEHOLDERS, CAPITALS]) {
    const pattern = new RegExp(source, `${flags}g`);
    blanks.push(...(rest.match(pattern) ?? []));
    rest = rest.replace(pattern, '_');
  }
  return blanks;
}

/** The names that a lesson gives its own containers and images. */
export const givenNames = (text: string): Set<string> =>
  new Set(
    [...text.matchAll(/(?:name|--tag|-t|image(?=:))[ =:]+["']?(\w+)/g)].map(([, name]) => name!),
  );

export function isTemplate(command: string, given: ReadonlySet<string>): boolean {
  const head = command.replace(/<<[^]*/, '');
  const bare = unquoted(head);
  return (
    PLACEHOLDERS.some((pattern) => pattern.test(bare)) ||
    // In quotes, a plain `<word>` is more likely HTML.
    /["'=/]<[a-z]+[_-][\w-]+>/i.test(head) ||
    (/^[a-z]/.test(bare) && CAPITALS.test(bare)) ||
    authorsObjects(bare).some((name) => !given.has(name))
  );
}
