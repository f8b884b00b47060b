/** The name of the file that a lesson's code block shows in full. Writing an excerpt would destroy the file. */
import { conventionalName, NAMES } from '../shown-file.ts';

export interface CodeBlock {
  readonly language: string;
  /** The whole text after the opening fence. */
  readonly info: string;
  readonly text: string;
}

const EXTENSIONS: readonly (readonly [language: RegExp, name: RegExp])[] = [
  [/^ya?ml$/, /\.ya?ml$/],
  [/^(js|javascript)$/, /\.js(on)?$/],
  [/^(py|python)$/, /\.py$/],
  [/^json$/, /\.json$/],
  [/^html$/, /\.(html|php)$/],
  [/^css$/, /\.css$/],
  [/^dockerfile$/, /Dockerfile|ignore$/],
];
const OMISSION = /^[ \t#/<!*([-]*(\.\.\.|…)/m;
const CREATES =
  /\b(creat|sav(e|ing)|past(e|ing)|writ|put|called|named|contents?\b|containing|here is the (program|file|script))/i;
const CHANGES =
  /^(?![^]*\bcreat)[^]*\b(add|insert)\b|\b(append|(end|top|bottom) of|line \d|snippet|excerpt|section|output|should see)/i;
const PRODUCT = /^(node|next|vue|react|express)\.js$/i;
/** How many paragraphs above a Dockerfile or Compose file may name it. Other files need the last one. */
const PARAGRAPHS_MAX = 3;
const HEAD_MAX = 5000;
/** In a code span, less common extensions count too. */
const NAME = new RegExp(
  String.raw`(?<=\x60)[\w./-]+\.(?:c|cpp|h|java|rs|cs|mod|[cm]js|[jt]sx|cnf|tmpl|hcl|properties)(?=\x60)|${NAMES.source}`,
  'g',
);

const namesIn = (text: string): string[] =>
  (
    text
      .replaceAll('~/', '/root/')
      .replace(/(?<![\w.])\.\//g, '')
      .match(NAME) ?? []
  ).filter((name) => !PRODUCT.test(name));

/** The file name that a line consists of, apart from punctuation. */
function captionOf(line: string): string | undefined {
  const [name] = namesIn(line);
  return name && /^\W*(file(name)?\W*)?$/i.test(line.replace(name, '')) ? name : undefined;
}

const kindOf = (text: string): string | undefined =>
  /^from \S+ import /m.test(text) ? undefined : conventionalName(text.slice(0, HEAD_MAX));

function fits(name: string, { language, text }: CodeBlock): boolean {
  const extension = EXTENSIONS.find(([pattern]) => pattern.test(language))?.[1];
  if (/(compose|stack).*\.ya?ml$/.test(name)) return /^services:/m.test(text);
  if (name.endsWith('.json') && !/^[[{]/.test(text)) return false;
  if (/\.(html|php|xml)$/.test(name) && !text.includes('<')) return false;
  const isDockerfile = kindOf(text) === 'Dockerfile';
  if (isDockerfile && /^FROM </m.test(text)) return false;
  return name.includes('Dockerfile') === isDockerfile && (extension?.test(name) ?? true);
}

const isExcerpt = ({ info, text }: CodeBlock): boolean =>
  OMISSION.test(text) || /^diff|linenostart/.test(info) || !/^\S/.test(text);

/** The name of a whole Dockerfile or Compose file that the text doesn't name, but the next commands use. */
export function fileUsed(block: CodeBlock, commands: string): string | undefined {
  const name = kindOf(block.text);
  if (name === undefined || isExcerpt(block) || !fits(name, block)) return undefined;
  const use =
    name === 'Dockerfile' ? /docker (image )?build (?!.*-f(ile)?\b)/ : /docker[ -]compose up\b/;
  return use.test(commands) ? name : undefined;
}

/** `before` has the paragraphs above the block. `hasCommands` means that it also reads as commands. */
export function fileShown(
  block: CodeBlock,
  before: readonly string[],
  hasCommands: boolean,
): string | undefined {
  const { language, info, text } = block;
  if (isExcerpt(block) || /^\$ |[├└]─/.test(text)) return undefined;
  const last = before.at(-1) ?? '';
  const isWhole = kindOf(text) !== undefined;
  const titled = /\b(?:title|file|filename)=["']?([\w./~-]*(?:\.\w+|file))(?![\w.])/.exec(
    info,
  )?.[1];
  const comment = /^(?:#|\/\/) .*/.exec(text)?.[0] ?? '';
  if (!isWhole && (CHANGES.test(last) || /^(console|powershell)$/.test(language))) return undefined;
  const caption =
    titled ?? namesIn(info.replace(/^\w+:?/, ''))[0] ?? captionOf(comment) ?? captionOf(last);
  if (
    caption !== undefined &&
    fits(caption, block) &&
    (!hasCommands || /\.(sh|env)$/.test(caption))
  )
    return caption;
  if (!isWhole && !text.startsWith('#!') && !CREATES.test(last)) return undefined;
  const names = namesIn(isWhole ? before.slice(-PARAGRAPHS_MAX).join('\n') : last);
  // Commands that mention the file create or use it, and are not its contents.
  const isContents = (name: string) =>
    !hasCommands || (/\.(sh|env)$|ignore$/.test(name) && !text.includes(name));
  const fitting = names.filter((name) => fits(name, block) && isContents(name));
  const called = /\b(?:called|named|as) \W*([\w./-]*\w)/.exec(last)?.[1];
  return fitting.find((name) => name === called) ?? fitting.at(-1);
}
