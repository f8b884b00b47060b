/**
 * Katacoda and Killercoda markers in a step's Markdown: clickable commands, files, quiz choices and port
 * URLs. Parsing is lenient, because authors misspell markers, close code fences right after the last word,
 * and mark each line of a multi-line block separately.
 * Untranslated: its messages are for lab authors.
 */
import { nearest } from '../../lib/base/index.ts';
import { openingFence } from '../format/fences.ts';
import { enclosed, splitEnclosed } from './enclosed.ts';
import { pathIn } from './folders.ts';
import { fileOfBlock, takeForEditor } from './katacoda-files.ts';
import { withoutTags, type LabText } from './lab-text.ts';

/** A Katacoda scenario's page layout, and whether the current step has a check. */
export interface Layout {
  readonly editorFolder: string;
  /** Whether the scenario's second terminal belongs to the second node. */
  readonly isSecondHost: boolean;
  readonly hasCheck: boolean;
}

const MARKS = ['execute', 'exec', 'copy', 'open'];
const MARK = /\{\{\s*([a-z]+)\b([^{}]*)\}\}/i;
const INLINE = /`{1,3}([^`\n]+)`{1,3}\s*\{\{\s*([a-z]+)\b([^{}]*)\}\}/gi;
/** Number of lines above a block that are searched for an instruction to save it as a file. */
const IN_MIND = 20;
const PLAIN = /^[\w./~-]+$/;
const FILE = /<pre\b([^<>]*class="file"[^<>]*)>/gi;
const PRE_END = /<\/pre>/gi;

/**
 * Returns the marker that the word in `{{word}}` names, allowing for typos. Returns undefined for other words,
 * because Go templates (`--format`) also use `{{ }}`.
 */
const markOf = (word: string): string | undefined => {
  const name = word.toLowerCase();
  return MARKS.includes(name) ? name : name.length > 4 ? nearest(name, MARKS) : undefined;
};
/**
 * Text that a Katacoda scenario marks for copying is imported as a command if it looks like one, unless it
 * contains a placeholder for the reader to fill in.
 */
const COMMAND = /^\s*(sudo )?(docker(-compose)?|cd|mkdir|touch|ls|cat|curl|git|tar|echo) /;
const BLANK = /<[^<>\n]+>|\[[A-Z_ -]+\]|YOUR_/;
const runs = (word: string, text: string): boolean =>
  markOf(word) === 'copy'
    ? COMMAND.test(text) && !BLANK.test(text)
    : (markOf(word)?.startsWith('exec') ?? false);

function shellOf(rest: string, { isSecondHost }: Layout): string {
  const host = /HOST(\d)/i.exec(rest)?.[1];
  const tab = /\bT([2-9])\b/i.exec(rest)?.[1];
  if (host !== undefined || tab === undefined) return `node${host ?? 1}`;
  return isSecondHost && tab === '2' ? 'node2' : `node1:${tab}`;
}

const SUMMARY = /^\s*<summary\b[^<>]*>(.*?)<\/summary>/i;
const HELPS = /\b(solu[tcç]|tips?\b|hint|answer|lösung|respuesta|resposta)|解答|ヒント|정답/i;

export function takeMarkdown(lab: LabText, source: string, layout: Layout): void {
  // Katacoda markers such as `{{execute}}` inside a plain `<pre>` are displayed as text and have no effect.
  const text = splitEnclosed(withPlaces(source), /^<pre>\n?/gm, /\n?<\/pre>$/gm)
    .map((piece, i) => (i % 2 === 1 ? shownOnly(unescaped(piece)) : piece))
    .join('');
  let at = 0;
  for (const { inside, start, end } of enclosed(text, /<details\b[^<>]*>/gi, /<\/details>/gi)) {
    const [head = '', summary = ''] = SUMMARY.exec(inside) ?? [];
    if (lab.steps === 0 || !(layout.hasCheck || HELPS.test(summary))) continue;
    takeUnfolded(lab, text.slice(at, start), layout);
    lab.hint(() => takeUnfolded(lab, inside.slice(head.length), layout));
    at = end;
  }
  takeUnfolded(lab, text.slice(at), layout);
}

const shownOnly = (text: string): string => `~~~~\n${text}\n~~~~`;

function takeUnfolded(lab: LabText, text: string, layout: Layout): void {
  let at = 0;
  for (const { opening, inside, start, end } of enclosed(text, FILE, PRE_END)) {
    takeLines(lab, text.slice(at, start), layout);
    const own = unescaped(inside).replace(/^\n/, '');
    if (!takeForEditor(lab, opening[1]!, own, layout.editorFolder))
      lab.prose(shownOnly(own.trimEnd()));
    at = end;
  }
  takeLines(lab, text.slice(at), layout);
}

const unescaped = (html: string): string =>
  html
    .replace(/&lt;/g, '<')
    .replace(/&gt;/g, '>')
    .replace(/&quot;/g, '"')
    .replace(/&amp;/g, '&');

/** Replaces Katacoda's URL placeholders, such as `[[HOST_SUBDOMAIN]]`, with URLs like `http://node1:80`. */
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

function takeLines(lab: LabText, text: string, layout: Layout): void {
  const lines = text.split('\n');
  let prose: string[] = [];
  const flush = () => {
    lab.prose(withoutTags(prose.join('\n')));
    prose = [];
  };
  const lastCommentEnd = lines.findLastIndex((line) => line.includes('-->'));
  for (let i = 0; i < lines.length; i++) {
    let line = lines[i]!;
    if (i <= lastCommentEnd && /^\s*<!--/.test(line)) {
      // Commands in a comment are not part of the lesson.
      while (!lines[i]!.includes('-->')) i++;
      line = lines[i] = lines[i]!.slice(lines[i]!.indexOf('-->') + 3).trimStart();
    }
    const opening = openingFence(line);
    if (opening?.before.trim() === '') {
      const fence = opening.mark;
      const end = endOf(lines, i, fence);
      const inside = lines.slice(i + 1, end.line);
      if (end.before !== '') inside.push(end.before);
      const [, word = '', rest = ''] = MARK.exec(end.after) ?? [];
      const block = unindented(inside);
      const isToCopy = markOf(word) === 'copy';
      const file = runs(word, block)
        ? undefined
        : fileOfBlock(lab, prose.slice(-IN_MIND).join('\n'), block, isToCopy);
      if (runs(word, block) || file !== undefined) {
        flush();
        if (file === undefined) takeCommand(lab, block, rest, layout);
        else lab.block(`file node1 ${file.path}`, file.text);
      } else prose.push(line, ...inside, fence);
      i = end.line;
    } else if (/^\s*>>.*<</.test(line)) {
      flush();
      i = takeQuiz(lab, lines, i);
    } else i = takeLine(lab, lines, i, { prose, flush, layout });
  }
  flush();
}

/**
 * Imports a command that has a Katacoda marker such as `{{execute}}`; `rest` holds the marker's options. A
 * marker that sends a keystroke becomes an instruction to press the key, since labs have no button for that.
 */
function takeCommand(lab: LabText, text: string, rest: string, layout: Layout): void {
  const node = shellOf(rest, layout);
  const press = (words: string, keys: string) => {
    lab.prose(words);
    lab.byHand([`${node}^ ${keys}`]);
  };
  const key = /ctrl-seq/i.test(rest) ? /^\^(ESC|[A-Z])$/.exec(text)?.[1] : undefined;
  if (key !== undefined)
    return key === 'ESC' ? press('Press Esc.', 'Esc') : press(`Press Ctrl+${key}.`, text);
  if (/no-newline/i.test(rest) && !text.includes('\n'))
    return press(`Type \`${text}\` without pressing Enter.`, JSON.stringify(text));
  if (/interrupt/i.test(rest)) press('First press Ctrl+C.', '^C');
  // Replace `.ContainerConfig` with `.Config` in `docker inspect` templates. Docker 26 removed that image
  // field, and BuildKit left it empty before that.
  const today = text.replace(/(?<=\bdocker .*inspect .*\.)ContainerConfig(?=\.)/g, 'Config');
  if (today !== text) lab.changes.add('the image field `.ContainerConfig` is now `.Config`');
  lab.block(`run ${node}`, today);
}

/** Finds the line of a closing fence, and the text around the fence on that line. */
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

/**
 * Imports a line of Markdown, placing its inline commands after the sentence that contains them. A multiline
 * command may have a Katacoda marker, such as `{{execute}}`, on each line.
 */
function takeLine(
  lab: LabText,
  lines: readonly string[],
  i: number,
  { prose, flush, layout }: { prose: string[]; flush: () => void; layout: Layout },
): number {
  const line = lines[i]!;
  const marked = [...line.matchAll(INLINE)];
  const commands = marked.filter(([, text, word]) => runs(word!, text!));
  const opened = marked.filter(([, name, word]) => markOf(word!) === 'open' && PLAIN.test(name!));
  prose.push(
    line.replace(INLINE, (whole, text: string, word: string) =>
      markOf(word) ? `\`${text}\`` : whole,
    ),
  );
  if (commands.length + opened.length === 0) return i;
  if (/^\W*$/.test(line.replace(INLINE, ''))) prose.pop();
  flush();
  for (const [, name] of opened) lab.offer(`edit ${pathIn(layout.editorFolder, name!)}`);
  let last = i;
  for (const [, text = '', , rest = ''] of commands) {
    const whole = [text];
    const [, end] = /<<-?\s*['"]?(\w+)/.exec(text) ?? [];
    while (end !== undefined && whole.at(-1)!.trim() !== end && last + 1 < lines.length) {
      const next = lines[++last]!;
      if (next.trim() !== '') whole.push([...next.matchAll(INLINE)][0]?.[1] ?? next);
    }
    while (whole.at(-1)!.endsWith('\\') && /^\s*`/.test(lines[last + 1] ?? '')) {
      const next = [...lines[last + 1]!.matchAll(INLINE)][0]?.[1];
      if (next === undefined) break;
      whole.push(next);
      last++;
    }
    takeCommand(lab, whole.join('\n'), rest, layout);
  }
  return last;
}

/**
 * Parses `>>Question<<`, followed by `(*) right`, `( ) wrong`, or `=== typed`. Returns the index of the
 * quiz's last line.
 */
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
  lab.question([asked, ...answers].join('\n'));
  return at - 1;
}
