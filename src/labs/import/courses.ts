/**
 * Chapters of courses in one Markdown file: posts of Play with Docker, whose fences name a terminal, and slides of
 * container.training, whose exercises stand in `.lab[ ]`.
 */
import { withOwnIds } from './by-hand';
import { LabText, PYTHON, withoutTags, type Imported } from './lab-text';
import { ItsTime } from './of-its-time';
import { fileAskedFor } from './shown-file';

const COMMANDS = /^ *(```+|~~~+) *\{?\.term\d[^]*?\1/gm;

export function importPlayWithDocker(source: string): Imported | undefined {
  const [, head = '', body = source] = /^---\n([^]*?)\n---\n([^]*)$/.exec(source) ?? [];
  if (!/^terms:/m.test(head) && !/^\s*(```+|~~~+)\s*\{?\.term\d/m.test(body)) return undefined;
  const lab = new LabText();
  const text = body
    .replace(/\{%-?\s*(end)?raw\s*-?%\}/g, '')
    .replace(/\{\{-?\s*"([^"]*)"\s*-?\}\}/g, '$1')
    .replace(/\{%[^%]*%\}/g, '')
    // Where its machines had their own network.
    .replace(/\beth1\b/g, 'eth0')
    .replace(/\[([^\]]*)\]\([^)]*\)((?:\{:[^}]*\})+)/g, (_, words: string, marks: string) => {
      const port = /data-port="?(\d+)/.exec(marks)?.[1];
      const node = /term(\d)/.exec(marks)?.[1] ?? '1';
      return port === undefined ? words : `${words} (http://node${node}:${port})`;
    });
  const level = /^## /m.test(text) ? '## ' : '### ';
  const terms = [...text.matchAll(/\.term(\d)/g), ...head.matchAll(/^terms: *(\d)/gm)];
  const machines = Math.max(1, ...terms.map(([, n]) => Number(n)));
  const time = new ItsTime(/^date:\s*(\d{4}-\d\d-\d\d)/m.exec(head)?.[1], text);
  const whole = withJoins(text, machines).replace(COMMANDS, (block) => time.command(block));
  for (const change of time.changes) lab.changes.add(change);
  if (/^(?!#).*\bpython (?!3)/m.test(whole)) lab.block('setup node1', PYTHON);
  for (let i = 1; i <= machines; i++) {
    if (/^ *apk (add|update)\b/m.test(whole)) lab.block(`setup node${i}`, APK);
    if (/^ *adduser -D /m.test(whole)) lab.block(`setup node${i}`, ADDUSER);
  }
  const [before = '', ...parts] = `\n${whole}`.split(new RegExp(`^(?=${level})`, 'm'));
  takeFences(lab, before, nodeOfTerm);
  for (const part of parts) {
    lab.step(plain(/^#+ (.*)/.exec(part)![1]!));
    takeFences(lab, part.replace(/^.*\n?/, ''), nodeOfTerm);
  }
  // A post without headings and commands only leads elsewhere.
  if (lab.steps === 0) lab.step('Read on');
  const title = /^title:\s*["']?(.*?)["']?\s*$/m.exec(head)?.[1] ?? 'A lesson';
  return { text: lab.whole({ title, machines }), left: [...lab.left] };
}

/** Its machines were Alpine's. Packages of the same name come from Debian. */
const APK = String.raw`cat > /usr/local/bin/apk <<'END'
#!/bin/sh
test "$1" = add || exec apt-get "$@"
shift
apt-get update -qq
exec apt-get install -y $(printf '%s\n' "$@" | sed '/^-/d; s/^bridge$/bridge-utils/; s/^openssh$/openssh-server/')
END
chmod +x /usr/local/bin/apk`;

/** BusyBox's `adduser -D` asks nothing; Debian's does not know it. */
const ADDUSER = `cat > /usr/local/bin/adduser <<'END'
#!/bin/sh
test "$1" = -D || exec /usr/sbin/adduser "$@"
shift
exec useradd -m "$@"
END
chmod +x /usr/local/bin/adduser`;

/** "Copy the join command" is a command of the other machines. */
function withJoins(text: string, machines: number): string {
  if (machines === 1 || /^\s*```\.term\d\n\s*docker swarm join /m.test(text)) return text;
  const role = /^\s*docker swarm join-token manager\b/m.test(text) ? 'manager' : 'worker';
  const joins = Array.from(
    { length: machines - 1 },
    (_, i) =>
      `\n\n\`\`\`.term${i + 2}\ndocker swarm join --token {${role}-token} 192.168.0.11:2377\n\`\`\``,
  );
  return text.replace(
    /^.*\b(copy\b.*\bjoin|join\b.*\bpaste)\b.*$/im,
    (line) => line + joins.join(''),
  );
}

const nodeOfTerm = (info: string): string | undefined => {
  const term = /\.term(\d)/.exec(info)?.[1];
  return term === undefined ? undefined : `node${term}`;
};

/** `nodeOf` says for which machine a fence is a command; undefined where it is only shown. */
function takeFences(
  lab: LabText,
  text: string,
  nodeOf: (info: string) => string | undefined,
): void {
  const fences = /^( *)(```+|~~~+)([^\n`]*)\n([^]*?)\n? *\2`* *$/gm;
  let at = 0;
  for (const found of text.matchAll(fences)) {
    const [whole, indent = '', , info = '', inside = ''] = found;
    const node = nodeOf(info);
    const bare = inside.replace(new RegExp(`^ {0,${indent.length}}`, 'gm'), '');
    const before = text.slice(at, found.index);
    const file = node === undefined ? fileAskedFor(before, bare) : undefined;
    if (node === undefined && file === undefined) continue;
    takeProse(lab, before);
    if (file === undefined)
      lab.block(`run ${node}`, withOwnIds(bare.replace(/^\$ /gm, ''), text.slice(0, found.index)));
    else lab.block(`file node1 ${file}`, bare);
    at = found.index + whole.length;
  }
  takeProse(lab, text.slice(at));
}

/** With the questions that Play with Docker marks by `{:.quiz}`. */
function takeProse(lab: LabText, text: string): void {
  const quiz = /^\{:\s*\.quiz\s*\}\n([^]*?)(?:\n\s*\n(?!\s*[-*] [[(])|$(?![^]))/gm;
  let at = 0;
  for (const found of text.matchAll(quiz)) {
    if (!/[[(][xX][\])]/.test(found[1]!)) continue;
    lab.prose(plain(text.slice(at, found.index)));
    lab.block('question', found[1]!);
    at = found.index + found[0].length;
  }
  lab.prose(plain(text.slice(at)));
}

const plain = (text: string): string => withoutTags(text.replace(/\{:[^}]*\}/g, ''));

/** What a presenter's machine did by itself. */
const STAGE =
  /^ *```(?:key|keys|wait|longwait|open|hide|tmux|copypaste|copy|meta|check)\n[^]*?^ *```\s*$/gm;

export function importSlides(source: string): Imported | undefined {
  if (!/^\.(lab|exercise)\[/m.test(source)) return undefined;
  const lab = new LabText();
  let title = '';
  let waiting = '';
  for (const slide of source.split(/^---?\s*$/m)) {
    const text = slide
      .replace(/^\?\?\?[^]*$/m, '')
      .replace(/^(class|name|template|layout|count|background-image):.*$/gm, '')
      .replace(STAGE, '');
    const heading = /^#{1,2} (.*)$/m.exec(text)?.[1];
    title ||= heading ?? '';
    const exercises = /^\.(?:lab|exercise)\[\s*\n([^]*?)^\]\s*$/gm;
    const shown = text.replace(/^\.[\w.-]+\[|^\]\s*$/gm, '').replace(/\.[\w-]+\[([^\]]*)\]/g, '$1');
    if (!exercises.test(text)) {
      waiting += `\n\n${shown}`;
      continue;
    }
    lab.step(heading ?? `Exercise ${lab.steps + 1}`);
    lab.prose(plain(waiting));
    waiting = '';
    const body = heading === undefined ? shown : shown.replace(/^#{1,2} .*$/m, '');
    // Backticks in their commands only highlight.
    const fences = /^( *```(?:bash|sh)?\n)([^]*?)(^ *``` *$)/gm;
    const bare = body.replace(
      fences,
      (_, begin: string, inside: string, end: string) => begin + inside.replaceAll('`', '') + end,
    );
    takeFences(lab, bare, (info) => (/^(bash|sh)?\s*$/.test(info) ? 'node1' : undefined));
  }
  if (waiting.trim() !== '' && lab.steps > 0) lab.prose(plain(waiting));
  return { text: lab.whole({ title: title || 'A chapter', machines: 3 }), left: [...lab.left] };
}
