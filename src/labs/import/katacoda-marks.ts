/**
 * The marks of Katacoda and Killercoda in a step's Markdown: commands to click, files, answers to choose, places
 * of ports. People misspell them, close fences behind the last word, and give a text line by line.
 */
import { nearest } from '../format/near';
import { LabText, withoutTags } from './lab-text';
import { fileAskedFor } from './shown-file';

const MARKS = ['execute', 'exec', 'copy', 'open'];
const MARK = /\{\{\s*([a-z]+)\b([^{}]*)\}\}/i;
const INLINE = /`([^`\n]+)`\s*\{\{\s*([a-z]+)\b([^{}]*)\}\}/gi;
const FILE = /<pre\b([^>]*class="file"[^>]*)>([^]*?)<\/pre>/gi;

/** Undefined for what is no mark: a Go template has the same braces. */
const markOf = (word: string): string | undefined => {
  const name = word.toLowerCase();
  return MARKS.includes(name) ? name : name.length > 4 ? nearest(name, MARKS) : undefined;
};
const runs = (word: string): boolean => markOf(word)?.startsWith('exec') ?? false;
const nodeOf = (rest: string): string => `node${/HOST(\d)/i.exec(rest)?.[1] ?? 1}`;

export function takeMarkdown(lab: LabText, source: string): void {
  // Marks in a plain `<pre>` are shown, and do nothing.
  const text = withPlaces(source.replace(/\r\n?/g, '\n')).replace(
    /^<pre>\n?([^]*?)\n?<\/pre>$/gm,
    (_, shown: string) => `~~~~\n${unescaped(shown)}\n~~~~`,
  );
  let at = 0;
  for (const found of text.matchAll(FILE)) {
    takeLines(lab, text.slice(at, found.index));
    const name = /data-filename="([^"]+)"/.exec(found[1]!)?.[1] ?? 'file';
    const before = /data-target="append"/.test(found[1]!) ? lab.files.get(name) : '';
    if (before === undefined) lab.left.add(`what ${name} holds before texts are appended to it`);
    lab.block(`file node1 ${name}`, `${before ?? ''}\n${unescaped(found[2]!).replace(/^\n/, '')}`);
    at = found.index + found[0].length;
  }
  takeLines(lab, text.slice(at));
}

const unescaped = (html: string): string =>
  html
    .replace(/&lt;/g, '<')
    .replace(/&gt;/g, '>')
    .replace(/&quot;/g, '"')
    .replace(/&amp;/g, '&');

/** Where a port of the machine was shown, its address in the room stands. */
function withPlaces(text: string): string {
  return text
    .replace(
      /(https?:\/\/)?\[\[HOST_SUBDOMAIN\]\]-(\d+)-\[\[KATACODA_HOST\]\][\w.]*/g,
      'http://node1:$2',
    )
    .replace(/(https?:\/\/)?\{\{\s*TRAFFIC_HOST(\d)_(\d+)\s*\}\}/gi, 'http://node$2:$3')
    .replace(/\{\{\s*TRAFFIC_SELECTOR\s*\}\}/gi, 'the address of node1')
    .replace(/\[\[HOST(\d?)_IP\]\]/g, (_, host: string) => `192.168.0.1${host || 1}`)
    .replace(/\[\[KATACODA_DOMAIN\]\]/g, '');
}

function takeLines(lab: LabText, text: string): void {
  const lines = text.split('\n');
  let prose: string[] = [];
  const flush = () => {
    lab.prose(withoutTags(prose.join('\n')));
    prose = [];
  };
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i]!;
    const fence = /^\s*(```+|~~~+)/.exec(line)?.[1];
    if (fence !== undefined) {
      const end = endOf(lines, i, fence);
      const inside = lines.slice(i + 1, end.line);
      if (end.before !== '') inside.push(end.before);
      const [, word = '', rest = ''] = MARK.exec(end.after) ?? [];
      const asked = prose.join('\n');
      const file = runs(word) ? undefined : fileAskedFor(asked, unindented(inside));
      if (runs(word) || file !== undefined) {
        flush();
        if (file === undefined) takeCommand(lab, unindented(inside), rest);
        else takeFile(lab, file, unindented(inside), asked);
      } else prose.push(line, ...inside, fence);
      i = end.line;
    } else if (/^\s*>>.*<</.test(line)) {
      flush();
      i = takeQuiz(lab, lines, i);
    } else i = takeLine(lab, lines, i, prose, flush);
  }
  flush();
}

/** `asked`: the prose above it. */
function takeFile(lab: LabText, named: string, text: string, asked: string): void {
  const sentence = asked.slice(asked.lastIndexOf(named)).split('\n')[0]!;
  const start = asked.slice(0, asked.lastIndexOf(named)).split('\n').at(-1)!;
  // One can only change a file that is there: a text that goes on with one may slip in its folder.
  const isChanged = /\b(add|modify|change|edit)\b/i.test(start) && !lab.files.has(named);
  const name = named.slice(named.lastIndexOf('/'));
  const same = [...lab.files.keys()].filter((path) => name.startsWith('/') && path.endsWith(name));
  const path = isChanged && same.length === 1 ? same[0]! : named;
  const isAnnotated = /\bremove\b.*\bcomments\b/i.test(sentence);
  lab.block(`file node1 ${path}`, isAnnotated ? text.replace(/(?<=\S) +# .*/g, '') : text);
}

/** `rest`: what the mark says besides. Keys cannot be clicked here, so the reader is asked for them. */
function takeCommand(lab: LabText, text: string, rest: string): void {
  const node = nodeOf(rest);
  const press = (words: string, keys: string) => {
    lab.prose(words);
    lab.byHand([`${node}^ ${keys}`]);
  };
  const key = /ctrl-seq/i.test(rest) ? /^\^(ESC|[A-Z])$/.exec(text)?.[1] : undefined;
  if (key !== undefined)
    return key === 'ESC' ? press('Press Esc.', 'Esc') : press(`Press Ctrl ${key}.`, text);
  if (/no-newline/i.test(rest) && !text.includes('\n'))
    return press(`Type \`${text}\`, without Enter.`, JSON.stringify(text));
  if (/interrupt/i.test(rest)) press('First press Ctrl C.', '^C');
  // Images have had no such field since Docker 26, and BuildKit left it empty before.
  const today = text.replace(/(?<=\bdocker .*inspect .*\.)ContainerConfig(?=\.)/g, 'Config');
  if (today !== text) lab.changes.add('`.ContainerConfig` of an image is `.Config`');
  lab.block(`run ${node}`, today);
}

/** The line of a closing fence, with what stands on it around the fence. */
function endOf(lines: readonly string[], from: number, fence: string) {
  for (let line = from + 1; line < lines.length; line++) {
    const at = lines[line]!.lastIndexOf(fence);
    if (at >= 0)
      return { line, before: lines[line]!.slice(0, at).trimEnd(), after: lines[line]!.slice(at) };
  }
  return { line: lines.length, before: '', after: '' };
}

function unindented(lines: readonly string[]): string {
  const full = lines.filter((line) => line.trim() !== '');
  const least = Math.min(...full.map((line) => /^ */.exec(line)![0].length));
  return lines.map((line) => line.slice(least)).join('\n');
}

/** Commands within a sentence follow it; a text up to EOF that has a mark on each line is one command. */
function takeLine(
  lab: LabText,
  lines: readonly string[],
  i: number,
  prose: string[],
  flush: () => void,
): number {
  const line = lines[i]!;
  const commands = [...line.matchAll(INLINE)].filter(([, , word]) => runs(word!));
  prose.push(
    line.replace(INLINE, (whole, text: string, word: string) =>
      markOf(word) ? `\`${text}\`` : whole,
    ),
  );
  if (commands.length === 0) return i;
  if (/^\W*$/.test(line.replace(INLINE, ''))) prose.pop();
  flush();
  let last = i;
  for (const [, text = '', , rest = ''] of commands) {
    const whole = [text];
    const [, end] = /<<-?\s*['"]?(\w+)/.exec(text) ?? [];
    while (end !== undefined && whole.at(-1)!.trim() !== end && last + 1 < lines.length) {
      const next = lines[++last]!;
      if (next.trim() !== '') whole.push([...next.matchAll(INLINE)][0]?.[1] ?? next);
    }
    takeCommand(lab, whole.join('\n'), rest);
  }
  return last;
}

/** `>>Question<<`, then `(*) right`, `( ) wrong`, or `=== typed`. Answers the last line of it. */
function takeQuiz(lab: LabText, lines: readonly string[], from: number): number {
  const asked = lines[from]!.replace(/^\s*>>(?:Q\d*:?)?\s*|\s*<<.*$/g, '');
  const answers: string[] = [];
  let at = from + 1;
  for (; at < lines.length; at++) {
    const [, mark, text] = /^\s*[-*]?\s*[[(]([ *xX]?)[\])]\s*(.+)$/.exec(lines[at]!) ?? [];
    const typed = /^\s*=+[~=]?\s*(.+)$/.exec(lines[at]!)?.[1];
    if (text !== undefined) answers.push(`- [${mark?.trim() ? 'x' : ' '}] ${text}`);
    else if (typed !== undefined) answers.push(`= ${typed}`);
    else if (lines[at]!.trim() !== '' || answers.length > 0) break;
  }
  if (answers.some((answer) => /^(- \[x\]|=)/.test(answer)))
    lab.block('question', [asked, ...answers].join('\n'));
  else lab.prose([asked, ...answers].join('\n'));
  return at - 1;
}
