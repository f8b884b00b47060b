/**
 * Importer for Play with Docker posts: one Markdown file whose fences name a terminal.
 * Untranslated: its messages are for lab authors.
 */
import { withOwnIds } from './by-hand.ts';
import { LabText, PYTHON, withoutTags, type Imported } from './lab-text.ts';
import { byHeadings, fenceInfos, fencesOf, replaceFences, withoutComments } from './markdown.ts';
import { ItsTime } from './of-its-time.ts';
import { fileAskedFor } from './shown-file.ts';

/** How many characters of the post before a command are searched for the IDs that the command uses. */
const IN_MIND = 20_000;
const TERM = /^\{?\.term\d/;

export const isPost = (source: string): boolean =>
  /^terms:/m.test(/^\s*---[\r\n]([^]*?)[\r\n]---/.exec(source)?.[1] ?? '') ||
  fenceInfos(source).some((info) => TERM.test(info));

export function importPlayWithDocker(source: string): Imported {
  const [, head = '', body = source] = /^\s*---\n([^]*?)\n---\n([^]*)$/.exec(source) ?? [];
  const lab = new LabText();
  const text = withoutComments(body)
    .replace(/\{%-?\s*(end)?raw\s*-?%\}/g, '')
    .replace(/\{\{-?\s*"([^"]*)"\s*-?\}\}/g, '$1')
    .replace(/\{%[^%]*%\}/g, '')
    // Play with Docker's hosts reached each other through eth1; our nodes use eth0.
    .replace(/\beth1\b/g, 'eth0')
    .replace(/\[([^[\]]*)\]\([^()]*\)((?:\{:[^{}]*\})+)/g, (_, words: string, marks: string) => {
      const port = /data-port="?(\d+)/.exec(marks)?.[1];
      const node = /term(\d)/.exec(marks)?.[1] ?? '1';
      return port === undefined ? words : `${words} (http://node${node}:${port})`;
    });
  const level = byHeadings(text, '## ').length > 1 ? '## ' : '### ';
  const terms = [...text.matchAll(/\.term(\d)/g), ...head.matchAll(/^terms: *(\d)/gm)];
  const machines = Math.max(1, ...terms.map(([, n]) => Number(n)));
  const time = new ItsTime(/^date:\s*(\d{4}-\d\d-\d\d)/m.exec(head)?.[1], text);
  const whole = replaceFences(withJoins(text, machines), TERM, (block) => time.command(block));
  for (const change of time.changes) lab.changes.add(change);
  if (/^(?!#).*\bpython (?!3)/m.test(whole)) lab.block('setup node1', PYTHON);
  for (let i = 1; i <= machines; i++) {
    if (/^ *apk (add|update)\b/m.test(whole)) lab.block(`setup node${i}`, APK);
    if (/^ *adduser -D /m.test(whole)) lab.block(`setup node${i}`, ADDUSER);
  }
  const [before = '', ...parts] = byHeadings(whole, level);
  takeFences(lab, before, nodeOfTerm);
  for (const part of parts) {
    lab.step(plain(/^#+ (.*)/.exec(part)![1]!));
    takeFences(lab, part.replace(/^.*\n?/, ''), nodeOfTerm);
  }
  // A post without headings or commands just links to other pages, so give it a single step.
  if (lab.steps === 0) lab.step('Read on');
  const title = /^title:\s*["']?(.*?)["']?\s*$/m.exec(head)?.[1] ?? 'A lesson';
  return { text: lab.whole({ title, machines }), left: [...lab.left] };
}

/**
 * Creates an `apk` shim that installs the Debian packages of the same name, because Play with Docker's hosts
 * ran Alpine.
 */
const APK = String.raw`cat > /usr/local/bin/apk <<'END'
#!/bin/sh
test "$1" = add || exec apt-get "$@"
shift
apt-get update -qq
exec apt-get install -y $(printf '%s\n' "$@" | sed '/^-/d; s/^bridge$/bridge-utils/; s/^openssh$/openssh-server/')
END
chmod +x /usr/local/bin/apk`;

/** Creates an `adduser` shim that accepts BusyBox's `-D` (don't prompt), which Debian's adduser lacks. */
const ADDUSER = `cat > /usr/local/bin/adduser <<'END'
#!/bin/sh
test "$1" = -D || exec /usr/sbin/adduser "$@"
shift
exec useradd -m "$@"
END
chmod +x /usr/local/bin/adduser`;

/**
 * Turns an instruction such as "Copy the join command" into a `docker swarm join` command for each node
 * except the first.
 */
function withJoins(text: string, machines: number): string {
  const joined = [...fencesOf(text, TERM)].some(({ inside }) =>
    /^\s*docker swarm join /.test(inside),
  );
  if (machines === 1 || joined) return text;
  const role = /^[ \t]*docker swarm join-token manager\b/m.test(text) ? 'manager' : 'worker';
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

/**
 * Adds a post's fenced code blocks to the lab. `nodeOf` returns the node that a block's command runs on, or
 * undefined if the block is only for display.
 */
export function takeFences(
  lab: LabText,
  text: string,
  nodeOf: (info: string) => string | undefined,
): void {
  let at = 0;
  for (const { start, end, indent, info, inside } of fencesOf(text)) {
    const node = nodeOf(info);
    const bare = inside.replace(new RegExp(`^ {0,${indent}}`, 'gm'), '');
    const before = text.slice(at, start);
    const file = node === undefined ? fileAskedFor(before, bare) : undefined;
    if (node === undefined && file === undefined) continue;
    takeProse(lab, before);
    if (file === undefined)
      lab.block(
        `run ${node}`,
        withOwnIds(bare.replace(/^\$ /gm, ''), text.slice(Math.max(0, start - IN_MIND), start)),
      );
    else lab.block(`file node1 ${file}`, bare);
    at = end;
  }
  takeProse(lab, text.slice(at));
}

/** Imports prose, including the questions that Play with Docker marks with `{:.quiz}`. */
function takeProse(lab: LabText, text: string): void {
  const quiz = /^\{:\s*\.quiz\s*\}\n([^]*?)(?:\n\s*\n(?!\s*[-*] [[(])|$(?![^]))/gm;
  let at = 0;
  for (const found of text.matchAll(quiz)) {
    if (!/[[(][xX][\])]/.test(found[1]!)) continue;
    lab.prose(plain(text.slice(at, found.index)));
    lab.question(found[1]!);
    at = found.index + found[0].length;
  }
  lab.prose(plain(text.slice(at)));
}

export const plain = (text: string): string => withoutTags(text.replace(/\{:[^{}]*\}/g, ''));
