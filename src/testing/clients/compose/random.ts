/** What the real Compose answers otherwise each time: it does several things at once, and goes through Go's maps. */

/** Whose line comes first is chance. */
const AT_ONCE =
  /^docker-compose (?:.* )?(up|create|run|start|stop|restart|kill|rm|down|pause|unpause|pull|push|build|logs|scale|top|wait|cp|exec|convert|config|events|ls|images|stats)\b/;

interface Step {
  readonly cmd: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}
type Rule = readonly [pattern: RegExp, by: (...found: string[]) => string];

const sorted = (text: string, by: string) => text.split(by).toSorted().join(by);

const RULES: readonly Rule[] = [
  [
    /(?<="Env":)\[(?:"(?:[^"\\]|\\.)*",?)*\]/g,
    (items = '[]') => JSON.stringify((JSON.parse(items) as string[]).toSorted()),
  ],
  [/(?<="Labels":")[^"]+/g, (labels = '') => sorted(labels, ',')],
  // What is hashed of a container of `run` holds its name, which is drawn.
  [/(-run-\w+ \w+ \d+) \w{7}\b/g, (_all, before = '') => before],
  // redis tells the time of its lines.
  [/\b\d\d:\d\d:\d\d\.\d{3}\b/g, () => 'TIME'],
  // The column is as wide as the names of those that have said something.
  [/^(\S+) +\| /gm, (_all, name = '') => `${name} | `],
  [/(?<=^Going to remove ).*/gm, (names = '') => sorted(names, ', ')],
  [/(?<= on endpoint )\S+/g, () => 'ONE'],
  [/(?<=^service ")\w+(?=" has no container)/gm, () => 'ONE'],
];

/** Of one command. */
const OWN: readonly (readonly [command: RegExp, ...rules: readonly Rule[]])[] = [
  [/\btop\b/, [/\b\d+ +\d+ +0 /g, () => 'PID PPID 0 ']],
  [
    /\bevents\b/,
    [/^\S+ \S+ container/gm, () => 'TIME container'],
    [/(?<= \()\w.*(?=\)$)/gm, (attributes = '') => sorted(attributes, ', ')],
    [/^(.*\n)(?=(?:.*\n)*\1)/gm, () => ''],
  ],
  // A list of objects, one a line.
  [/\bjson\b/, [/\},\{/g, () => '}\n{'], [/^\[|\]$/gm, () => '']],
  [/\blogs\b/, [/\b\d\d:\d\d:\d\d\b/g, () => 'TIME']],
  // Of several services with one image, one pulls it.
  [
    /\b(pull|up|create|run)\b/,
    [/^ (\S+) (?:Pulled|Pulling|Skipped - Image is already.*) *$/gm, () => ' PULL'],
  ],
];

/** How far the others came before an error ended them all. */
const PROGRESS = /^ .*\n/gm;

/** As it can be compared. */
export function withoutChance<T extends Step>(step: T): T {
  const { cmd, exit } = step;
  if (!cmd.startsWith('docker-compose') && !cmd.startsWith('sh ')) return step;
  const own = OWN.flatMap(([command, ...rules]) => (command.test(cmd) ? rules : []));
  const plain = (text: string) =>
    [...RULES, ...own].reduce((done, [pattern, by]) => done.replace(pattern, by), text);
  // Builds side by side share steps: whoever comes first makes them.
  const stdout = /^#\d+ \[\S+ internal\] load metadata/m.test(step.stdout) ? '' : step.stdout;
  const stderr = exit === 0 ? step.stderr : step.stderr.replace(PROGRESS, '');
  return {
    ...step,
    stdout: plain(stdout),
    stderr: plain(stderr),
    ...(AT_ONCE.test(cmd) ? { compare: 'loose' } : {}),
  };
}
