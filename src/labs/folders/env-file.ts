/**
 * The secrets in env files. Docker, Compose, shells and dotenv libraries each have their own syntax, so this reads
 * whatever any of them takes for a variable, and lines that are commented out.
 */
import { baseOf } from '../../lib/go-compat/index.ts';
import { isSecretName, looksRandom } from '../../model/secrets/index.ts';
import { protectProse, protectValue, type Replacer } from './values.ts';

const ENV_NAME = /^\.env([._-]|$)|\.env(\.|$)|^env\.list$|^\.(envrc|flaskenv|npmrc)$/i;
/** Templates are meant to be public, and programs only have a similar name. */
const NOT_ENV =
  /[._-](example|sample|template|dist)(\.|$)|\.([cm]?[jt]sx?|py|php|rb|go|md|json)$|compose.*\.ya?ml$/i;

export const isEnvFile = (path: string): boolean =>
  ENV_NAME.test(baseOf(path)) && !NOT_ENV.test(baseOf(path));

const HEAD = String.raw`(?<head>[\ufeff \t#]*(?:(?:export|set) +|\$env:)?(?<registry>\/\/\S+\/:|@[\w-]+:)?(?<name>[\p{L}\p{N}_.\[\]\-]+)[ \t]*(?<sign>=|:(?!\/\/))[ \t]*)`;
/** In a comment, a quote ends with its line. */
const quoted = (not: string) =>
  String.raw`(?<quote>["'\x60])(?<inner>(?:(?!\k<quote>)[^\\${not}]|\\[^${not}])*)\k<quote>(?=[ \t;]*(?:#|$))`;
const assignment = (not: string) =>
  new RegExp(String.raw`${HEAD}(?:${quoted(not)}|(?<bare>.*?)(?=[ \t]#|$))(?<tail>.*)`, 'imuy');
const ASSIGNMENT = assignment('');
const COMMENTED_ASSIGNMENT = assignment(String.raw`\r\n`);
const LINE = /.*/y;
const COMMENT = /^[\ufeff \t]*(#|;|\/\/ )/;

interface Assignment {
  /** All before the value. */
  readonly head: string;
  readonly name: string;
  readonly quote: string;
  readonly value: string;
  /** The rest of the value's last line. */
  readonly tail: string;
}

interface Line {
  readonly text: string;
  readonly isComment: boolean;
  readonly assignment?: Assignment | undefined;
}

const matchAt = (pattern: RegExp, text: string, lastIndex: number) =>
  Object.assign(pattern, { lastIndex }).exec(text);

function assignmentIn(groups: Partial<Record<string, string>>, isComment: boolean) {
  const {
    head = '',
    name = '',
    registry = '',
    sign,
    quote = '',
    inner,
    bare = '',
    tail = '',
  } = groups;
  const value = inner ?? bare.trimEnd();
  const isUsualName =
    /^[A-Z\d]+_[A-Z\d_]+$/.test(name) && !/[A-Z]\d+[A-Z].*[A-Z]\d+[A-Z]/.test(name);
  // Base64 ends in equals signs, and a sentence may have a colon.
  const mayBeText = isComment || sign === ':' || /^=*$/.test(value);
  if (looksRandom(registry) || (mayBeText && !isUsualName && looksRandom(name))) return undefined;
  if (isComment && sign === ':' && !isUsualName && !isSecretName(name)) return undefined;
  return { head, name, quote, value, tail: bare.slice(value.length) + tail };
}

/** The lines and their line breaks, in order. A quoted value may make a line of several. */
function* linesOf(text: string): Generator<Line & { readonly end: string }> {
  for (let at = 0; at < text.length;) {
    const first = matchAt(LINE, text, at)![0];
    const isComment = COMMENT.test(first);
    const match = matchAt(isComment ? COMMENTED_ASSIGNMENT : ASSIGNMENT, text, at);
    const assignment = match ? assignmentIn(match.groups!, isComment) : undefined;
    const line = assignment ? match![0] : first;
    const end = text.charAt(at + line.length);
    yield { text: line, isComment, assignment, end };
    at += line.length + 1;
  }
}

/** The variables that a file sets, with their values as they are written. */
const assignmentsIn = (text: string): Assignment[] =>
  [...linesOf(text)].flatMap(({ assignment, isComment }) => (isComment ? [] : (assignment ?? [])));

export const variablesIn = (text: string): Map<string, string> =>
  new Map(assignmentsIn(text).map(({ name, value }) => [name, value]));

/** The names of the variables that `protectEnvFile` changed. */
export function changedVariables(before: string, after: string): string[] {
  const written = ({ name, value }: Assignment) => `${name}=${value}`;
  const kept = new Set(assignmentsIn(after).map(written));
  const changed = assignmentsIn(before).filter((each) => !kept.has(written(each)));
  return [...new Set(changed.map(({ name }) => name))];
}

/** A line that sets nothing may pass on a variable of the shell. It may also be the rest of a secret. */
function protectOther(line: string, replacer: Replacer): string {
  const text = line.trim();
  const isName = /^(export +)?[A-Z]+(_[A-Z]+\d*)+$/.test(text);
  if (isName && !looksRandom(text.replaceAll('_', ' '), replacer.isPublic)) return line;
  const safe = protectValue({ name: 'line', text }, replacer);
  return safe === text ? line : line.replace(text, () => `# ${safe}`);
}

/** The `secret` variables hold secrets whatever their names say. The `kept` ones keep their real values. */
export function protectEnvFile(
  text: string,
  names: { readonly secret: ReadonlySet<string>; readonly kept: ReadonlySet<string> },
  replacer: Replacer,
): string {
  const protect = ({ text: line, isComment, assignment }: Line) => {
    if (!assignment) return (isComment ? protectProse : protectOther)(line, replacer);
    const { head, name, quote, value, tail } = assignment;
    const safe =
      names.kept.has(name) && !isComment
        ? value
        : protectValue({ name, text: value, quote, isSecret: names.secret.has(name) }, replacer);
    return head + quote + safe + quote + (tail && protectProse(tail, replacer));
  };
  return Array.from(linesOf(text), (line) => (line.text && protect(line)) + line.end).join('');
}
