/**
 * Renders the list of what is not simulated, as plain text for `chaos limits` and as
 * `docs/reference/not-simulated.md`.
 */
import type { Subject } from './list.ts';
import { GAP } from './not-simulated.ts';
import { WORDING } from './wording.ts';

const TERMINAL_WIDTH = 98;
const DOCS_WIDTH = 120;

const INTRODUCTION = `# What is not simulated

This page lists the images, programs, commands and options that Drydock knows about but doesn't simulate. When you use
one, Drydock prints \`not simulated: ...\`, and in most cases the command fails. In a name, \`*\` stands for any text.

To search the list from a Drydock terminal, run \`chaos limits WORD\`. For features that are simplified and for size
limits, see [Limits](limits.md). For the API, see [Engine API endpoints](engine-api.md).

The list is generated from the source code, and includes what the code rejects by name. A feature that isn't listed can
still be missing.
`;

/**
 * A section of the list. `label` introduces the entries that are only names, such as the subject's modules or
 * directives.
 */
type Section = readonly [subject: string, heading: string, label?: string];

const GROUPS: Readonly<Record<string, readonly Section[]>> = {
  Docker: [
    ['docker', 'Docker CLI'],
    ['engine', 'Docker Engine'],
    ['swarm', 'Swarm'],
    ['builds', 'Image builds'],
    ['docker buildx', 'Buildx and Bake', 'Bake functions'],
    ['docker compose', 'Docker Compose'],
  ],
  'Images and programs': [
    [
      'placeholder images',
      'Placeholder images',
      "You can pull these images, but their main program isn't simulated",
    ],
    [
      'programs',
      'Programs',
      'Images or system packages include these programs, but they fail when you run them',
    ],
    ['system packages', 'System packages'],
  ],
  'Languages and package managers': [
    ['node', 'Node.js and TypeScript', 'Built-in modules'],
    ['npm', 'npm and Yarn', 'Commands'],
    ['python', 'Python', 'Standard library modules'],
    ['pip', 'pip'],
    ['npm and pip', 'Package registries'],
    ['php', 'PHP'],
    ['memory', 'Memory use in all languages'],
  ],
  'Web servers and proxies': [
    ['nginx', 'nginx', 'Directives'],
    ['apache', 'Apache HTTP Server'],
    ['traefik', 'Traefik'],
    ['flow-proxy', 'Docker Flow Proxy'],
  ],
  'Databases and other servers': [
    ['postgres and mysql', 'SQL in PostgreSQL, MySQL and SQLite', 'Syntax'],
    ['postgres', 'PostgreSQL', 'Statements'],
    ['psql', 'psql', 'Meta-commands'],
    ['mysql', 'MySQL', 'Statements and functions'],
    ['mongo', 'MongoDB', 'Aggregation stages and commands'],
    ['redis', 'Redis', 'Commands'],
    ['rabbitmq', 'RabbitMQ'],
    ['registry', 'Docker Registry', 'Commands'],
  ],
  'Shell and command-line tools': [
    ['shell', 'Shell'],
    ['git', 'Git', 'Commands'],
    ['openssl', 'OpenSSL', 'Commands'],
    ['ssh', 'SSH'],
    ['tools', 'Other tools'],
  ],
};

interface Entry {
  readonly markdown: string;
  readonly plain: string;
  /** Whether the entry is only a name. Names are listed in one paragraph, and other entries as bullets. */
  readonly isName: boolean;
}

/**
 * Matches an entry that is only a name: one word or a phrase in capitals, optionally followed by a count of
 * images.
 */
const NAME = /^(\S+|[A-Z ]+)( \(\d+ images\))?$/;

function entryOf(subject: string, item: string): Entry[] {
  const wording = new Map(Object.entries(WORDING[subject] ?? {})).get(item);
  if (wording === '') return [];
  if (wording !== undefined)
    return [{ markdown: wording, plain: wording.replaceAll('`', ''), isName: false }];
  const plain = item.replaceAll(GAP, '*');
  const [, word, count = ''] = NAME.exec(plain) ?? [];
  if (word === undefined)
    return [{ markdown: plain.replace(/[*_<$]/g, String.raw`\$&`), plain, isName: false }];
  const name = subject === 'psql' ? `\\${word}` : word;
  return [{ markdown: `\`${name}\`${count}`, plain: name + count, isName: true }];
}

/** Lists what isn't simulated for one subject, such as nginx, sorted and without duplicates. */
function entriesOf({ name, items }: Subject): Entry[] {
  const entries = items.flatMap((item) => entryOf(name, item));
  return [...new Map(entries.map((entry) => [entry.plain, entry])).values()].toSorted((a, b) => {
    const one = a.plain.toLowerCase();
    const other = b.plain.toLowerCase();
    return one < other ? -1 : Number(one > other);
  });
}

/**
 * Orders the subjects as in the document. A subject that is missing from `GROUPS` is listed at the end, under
 * its own name.
 */
function grouped(subjects: readonly Subject[]) {
  const known = new Set(
    Object.values(GROUPS).flatMap((sections) => sections.map(([name]) => name)),
  );
  const others = subjects.filter(({ name }) => !known.has(name));
  const groups = { ...GROUPS, Other: others.map(({ name }): Section => [name, name]) };
  return Object.entries(groups).map(([title, sections]) => ({
    title,
    sections: sections.flatMap(([name, heading, label = 'Names']) =>
      subjects
        .filter((subject) => subject.name === name)
        .map((subject) => ({ name, heading, label, entries: entriesOf(subject) })),
    ),
  }));
}

/** The length that a text has in the generated source file, where each backslash is doubled. */
const escapedLength = (text: string): number => text.replaceAll('\\', '\\\\').length;

function wrap(
  words: readonly string[],
  width: number,
  lengthOf = (text: string) => text.length,
): string {
  const lines: string[] = [];
  for (const word of words) {
    const line = lines.at(-1);
    if (line === undefined || lengthOf(`${line} ${word}`) > width) lines.push(word);
    else lines[lines.length - 1] = `${line} ${word}`;
  }
  return `${lines.join('\n')}\n`;
}

/**
 * Renders the simulator's limitations as the text that `chaos limits` parses: one paragraph per topic, in the
 * form "name: entry; entry".
 */
export function terminalText(subjects: readonly Subject[]): string {
  return grouped(subjects)
    .flatMap(({ sections }) => sections)
    .map(({ name, entries }) => `${name}: ${entries.map(({ plain }) => plain).join('; ')}`)
    .map((text) => wrap(text.split(' '), TERMINAL_WIDTH, escapedLength))
    .join('\n');
}

export function docsPage(subjects: readonly Subject[]): string {
  const blocks = [INTRODUCTION];
  for (const { title, sections } of grouped(subjects)) {
    if (sections.length > 0) blocks.push(`## ${title}\n`);
    for (const { heading, label, entries } of sections) {
      blocks.push(`### ${heading}\n`);
      const bullets = entries.filter(({ isName }) => !isName).map((each) => `- ${each.markdown}\n`);
      if (bullets.length > 0) blocks.push(bullets.join(''));
      const names = entries.filter(({ isName }) => isName).map(({ markdown }) => markdown);
      const words = names.map((name, i) => (i < names.length - 1 ? `${name},` : name));
      if (names.length > 0) blocks.push(`${label}:\n`, wrap(words, DOCS_WIDTH));
    }
  }
  return blocks.join('\n');
}
