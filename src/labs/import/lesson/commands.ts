/**
 * Finds the commands in a lesson's code block, and separates them from prompts, comments and printed output.
 * Untranslated: it has only patterns and program names.
 */
import { indentOf, outdented } from './markup.ts';

export interface Segment {
  readonly isCommand: boolean;
  readonly text: string;
  /** The index of its first line in the block. */
  readonly at: number;
  readonly prompt?: string;
  /** It is from a block of SQL, so it is a command only while a database client is open. */
  readonly isStatement?: true;
}

const SCRIPT = /^(bash|sh|shell|zsh|shell-?script)$/;
const SESSION =
  /^(|console|terminal|(shell|sh|bash)[-_]?session|text|txt|plain(text)?|none|cli|command(line)?|docker)$/;

/** A line without a prompt is a command if it starts with one of these. */
const PROGRAMS = new Set(
  `ab adduser alias apk apt apt-get awk aws base64 bash brew cargo cat cd chmod chown clear
  code cp curl date df diff dig dnf docker docker-compose docker-machine dotnet dpkg du echo
  env eval exit export find free gcc git go grep head helm hostname http id ifconfig ip
  iptables java journalctl jq kill kubectl less ln ls make minikube mkdir mount mv mvn mysql
  nano nc netstat node npm npx nslookup open openssl ping pip pip3 podman printenv printf ps
  psql pwd python python3 redis-cli rm rmdir scp sed sh sleep source ss ssh ssh-keygen su sudo
  sysctl systemctl tail tar tee time top touch tree umount uname unset unzip uptime useradd vi
  vim watch wc wget which whoami yarn yum`.split(/\s+/),
);
const SHELL_SYNTAX = /^(\.{1,2}\/[\w./-]+(\s|$)|for \w+ in |(while|until) \S|if .*; *then\b)/;
const VERBS = 'SELECT|SHOW|INSERT|CREATE|DROP|ALTER|GRANT|REVOKE|UPDATE|DELETE|FLUSH|DESCRIBE|USE';
/** In lowercase, or as a printed command tag such as `CREATE TABLE`, the words alone mean nothing. */
const SQL = [
  new RegExp(`^(?:${VERBS}) .*;$`, 'i'),
  /^(?:INSERT INTO |CREATE (?:TABLE|DATABASE) )|^\\[a-z]{1,2}\+?(?: \w+)?$/,
];
export const isStatement = (line: string): boolean => SQL.some((pattern) => pattern.test(line));
const ASSIGNMENTS = /^(?:[A-Za-z_]\w*=(?:"[^"]*"|[^\s"]*)(?: +|$))+/;

const PROMPTS = [
  /(?:\([\w.-]+\) )?[$%❯➜]/,
  /\[[\w@][^\]]*\] ?(?:\(local\) \S+ )?(?:[~/]\S* ?)?[$#]/,
  /[\w.-]+@[\w.<>-]+(?:[: ][^\s$#]*)? ?[$#%]\/?/,
  /(?:[~/][\w./-]* ?|[a-z][\w.-]*(?::[~/][\w./-]*)?|(?:node|manager|worker)\d )[$#]/,
  /(?:mysql|sqlite|redis|MariaDB \[\S+\]|[\w.]+:6379|>>)>|\w+=[#>]/,
];
const PROMPT = new RegExp(`^(?:${PROMPTS.map(({ source }) => source).join('|')})(?: +|$)`);
/** These also start comments and output, so a known program has to follow. */
const WEAK_PROMPT = /^(?:[#>] +|\$)/;

const QUOTED = /\\[^\n]|'[^']*'|"(?:[^"\\]|\\[^])*"|(?<!\S)#.*/g;

/** A command without its quoted text and comments. */
export const unquoted = (text: string): string =>
  text.replace(QUOTED, (found) => (found.startsWith('#') ? '' : '_'));

/** Whether a line reads like a sentence or a table's row, although it may start with a program's name. */
function isText(line: string): boolean {
  const bare = unquoted(line)
    .replace(/\becho .*|\\$/, '')
    .trim();
  const isRow = /^\S+ {3,}\S/.test(bare);
  return (
    isRow ||
    /^\S+ [-=:|] \d|[a-z][:?!]$| (the|is|are|an|will|you|this|that|version \d\S*) /.test(bare)
  );
}

export function startsWithProgram(line: string): boolean {
  if (isStatement(line)) return true;
  const command = line.replace(ASSIGNMENTS, '');
  const isKnown = PROGRAMS.has(command.split(/[\s;]/, 1)[0]!) || SHELL_SYNTAX.test(command);
  return (isKnown || /^\w+="?\$\(/.test(line)) && !isText(line);
}

/** In a block that is marked as a script, an unknown program counts if its arguments look like a command's. */
const looksTyped = (line: string, isFirst: boolean): boolean =>
  ASSIGNMENTS.test(line) ||
  (/^[a-z/~][\w./-]* [\w"'./~$<-]/.test(line) &&
    (isFirst || / --?[a-z]/.test(line)) &&
    !/[{;]$|: |\S {3}/.test(unquoted(line).trim()) &&
    !isText(line));

const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;

function needsMore(text: string): boolean {
  const bare = unquoted(text).trimEnd();
  const opened = count(bare, /(?:^|[;|&]|\bdo|\bthen) *(?:for|while|until|if|case) |\(|\{$/gm);
  const closed = count(bare, /(?:^|[;&]) *(?:done|fi|esac)\b|\)|^ *\}/gm);
  return /["']|(\\|\||&&)$/.test(bare) || opened > closed;
}

const HEREDOC = /(?<!<)<<-? *["'\\]?([A-Za-z_]\w*)/;
const CONTINUED_MAX = 100;

/** The lines of the command that starts with `first`, which is line `at` without its prompt. */
function commandAt(lines: readonly string[], at: number, first: string, prompt: string): string[] {
  const taken = [first];
  // `> file` on a continuation line is a redirection, not the shell's second prompt.
  const hasSecondPrompt =
    prompt !== '' &&
    (HEREDOC.test(first) ? /^ *>( |$)/ : /^> (?![\w./-]+\.[a-z]+$)/).test(lines[at + 1] ?? '');
  const hasNext = () => at + taken.length < lines.length;
  const take = () => {
    const line = outdented(lines[at + taken.length]!, indentOf(lines[at]!));
    taken.push(hasSecondPrompt ? line.replace(/^> ?/, '') : line);
  };
  for (;;) {
    while (hasNext() && taken.at(-1)!.endsWith('\\')) take();
    const text = taken.join('\n');
    const end = HEREDOC.exec(text)?.[1];
    if (end !== undefined) {
      while (hasNext() && taken.at(-1)!.trim() !== end) take();
      return taken.with(-1, taken.at(-1)!.trim());
    }
    if (!needsMore(text)) return taken;
    const isCutOff = !hasNext() || /^ *\$ /.test(lines[at + taken.length]!);
    if (isCutOff || taken.length >= CONTINUED_MAX) return taken;
    take();
  }
}

/** Tabs and control characters would act as keys, and invisible characters could disguise a command. */
const typable = (line: string): string =>
  line
    .replaceAll('\t', '    ')
    .replace(/\p{Z}/gu, ' ')
    .replace(/[\p{Cc}\p{Cf}]/gu, '')
    .trimEnd();

/** Undoes a word processor's quotes and dashes, except inside real quotes. */
const withPlainMarks = (command: string): string =>
  command.replace(/<<[^]*|"[^"]*"|'[^']*'|[“”„]|[‘’]|(?<= )[–—](?=[a-z])\w*/g, (found) => {
    if (/^[–—]/.test(found))
      return (/^.(\w|[adiqt]{2,3})$/.test(found) ? '-' : '--') + found.slice(1);
    return found.replace(/^[“”„]/, '"').replace(/^[‘’]/, "'");
  });

/** Slides highlight a value with backticks, which the shell would run. */
const HIGHLIGHTED = /`([<\d-][^`\n]*)`/g;

/** The statements of a block of SQL. */
export function statementsOf(written: readonly string[], language: string): Segment[] {
  if (!/^(my|pg|p)?sql$/.test(language)) return [];
  const lines = written.map(typable);
  const segments: Segment[] = [];
  let at = 0;
  for (const [i, line] of lines.entries()) {
    if (i === at && /^\s*(--|$)/.test(line)) at++;
    if (i < at || !line.endsWith(';')) continue;
    const text = lines.slice(at, i + 1).join('\n');
    segments.push({ isCommand: true, text, at, isStatement: true });
    at = i + 1;
  }
  const isPlain = segments.every(({ text }) => isStatement(text.replace(/\s+/g, ' ').trim()));
  return isPlain && at === lines.length ? segments : [];
}

/**
 * Splits a block into commands and the text between them. Returns nothing if it has no command. `isForced`: its
 * author says that it has commands, so without prompts every line is one.
 */
export function segmentsOf(
  written: readonly string[],
  language: string,
  isForced = false,
): Segment[] {
  const isScript = SCRIPT.test(language);
  const lines = written.map(typable);
  const texts = lines.map((line) => line.trim());
  // A trailing backtick or caret continues a line on Windows.
  const isOther = texts[0]?.startsWith('#!') || texts.some((text) => /docker .* [`^]$/.test(text));
  const isSession = SESSION.test(language) || texts[0]?.startsWith('$ docker ');
  if (!isForced && (isOther || language === 'powershell' || !(isScript || isSession))) return [];
  const first = texts.findIndex((text) => text !== '' && !/^(#|\/\/)/.test(text));
  const opening = texts[first] ?? '';
  const isBare =
    !PROMPT.test(opening) &&
    (startsWithProgram(opening) || (isScript && looksTyped(opening, true)));
  const hasPrompts = texts.some((text) => PROMPT.test(text));
  const hasWeakPrompts = !isBare && !hasPrompts && WEAK_PROMPT.test(texts.find(Boolean) ?? '');
  let hasOutput = false;

  /** The prompt of a line, which may be empty, or undefined if the line is no command. */
  const promptAt = (at: number): string | undefined => {
    const text = texts[at]!;
    const isDeeper = indentOf(lines[at]!) > indentOf(lines[first] ?? '');
    // Output may suggest a command, as hello-world's does.
    if (hasOutput && isDeeper && (texts[at - 1] || texts[at - 2])?.endsWith(':')) return undefined;
    const prompt = PROMPT.exec(text)?.[0];
    if (prompt !== undefined) return /^% +[^a-z.]/.test(text) ? undefined : prompt;
    const weak = hasWeakPrompts ? WEAK_PROMPT.exec(text)?.[0] : undefined;
    if (weak !== undefined) return startsWithProgram(text.slice(weak.length)) ? weak : undefined;
    if (isForced && !hasPrompts) return '';
    if (!isBare || (hasOutput && isDeeper)) return undefined;
    const isFirst = at === first || texts[at - 1]?.startsWith('#') === true;
    const isTyped =
      startsWithProgram(text) || (isScript && !hasOutput && looksTyped(text, isFirst));
    return isTyped ? '' : undefined;
  };

  const segments: Segment[] = [];
  let from = 0;
  const flush = (end: number) => {
    const text = lines.slice(from, end).join('\n').replace(/^\n+/, '').trimEnd();
    if (text === '') return;
    while (lines[from] === '') from++;
    segments.push({ isCommand: false, text, at: from });
  };
  for (let at = 0; at < lines.length; at = Math.max(at + 1, from)) {
    const prompt = promptAt(at);
    const start = texts[at]!.slice(prompt?.length);
    if (prompt === undefined || /^(#|\^[A-Z]|\.\.\.|$)/.test(start)) {
      hasOutput ||= /^[^#]/.test(start);
      continue;
    }
    flush(at);
    const taken = commandAt(lines, at, start, prompt);
    const text = withPlainMarks(taken.join('\n'));
    segments.push({
      isCommand: true,
      text: HEREDOC.test(text) ? text : text.replace(HIGHLIGHTED, '$1'),
      at,
      prompt,
    });
    from = at + taken.length;
    hasOutput = false;
  }
  if (segments.length > 0) flush(lines.length);
  return segments;
}
