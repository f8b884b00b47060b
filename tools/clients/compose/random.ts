/**
 * Normalizes the nondeterministic output of real Compose, which works concurrently and iterates over Go maps.
 */

/** Commands whose output lines come in nondeterministic order. */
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
  // Drop the config hash of a `compose run` container: it depends on the container's random name.
  [/(-run-\w+ \w+ \d+) \w{7}\b/g, (_all, before = '') => before],
  // With `--compatibility`, that name's random part isn't a word of its own, and so isn't recognized as an ID.
  [/(?<=_run_)[\da-f]{12}\b/g, () => 'ID'],
  // redis timestamps its log lines.
  [/\b\d\d:\d\d:\d\d\.\d{3}\b/g, () => 'TIME'],
  // The width of the name column in logs depends on the containers that have logged so far.
  [/^(\S+) +\| /gm, (_all, name = '') => `${name} | `],
  [/(?<=^Going to remove ).*/gm, (names = '') => sorted(names, ', ')],
  [/(?<= on endpoint )\S+/g, () => 'ONE'],
  [/(?<=^service ")\w+(?=" has no container)/gm, () => 'ONE'],
];

/** Normalization rules for the output of specific Compose commands. */
const OWN: readonly (readonly [command: RegExp, ...rules: readonly Rule[]])[] = [
  [/\btop\b/, [/\b\d+ +\d+ +0 /g, () => 'PID PPID 0 ']],
  [
    /\bevents\b/,
    [/^\S+ \S+ container/gm, () => 'TIME container'],
    [/(?<= \()\w.*(?=\)$)/gm, (attributes = '') => sorted(attributes, ', ')],
    [/^(.*\n)(?=(?:.*\n)*\1)/gm, () => ''],
  ],
  // Split a JSON list into one object per line.
  [/\bjson\b/, [/\},\{/g, () => '}\n{'], [/^\[|\]$/gm, () => '']],
  [/\blogs\b/, [/\b\d\d:\d\d:\d\d\b/g, () => 'TIME']],
  // When several services share an image, any one of them may pull it.
  [
    /\b(pull|up|create|run)\b/,
    [/^ (\S+) (?:Pulled|Pulling|Skipped - Image is already.*) *$/gm, () => ' PULL'],
  ],
];

/**
 * Matches Compose's progress lines. When an error aborts concurrent operations, these lines vary with how far
 * each one got.
 */
const PROGRESS = /^ .*\n/gm;

/** Returns the test step with its nondeterministic output normalized for comparison. */
export function withoutRandomness<T extends Step>(step: T): T {
  const { cmd, exit } = step;
  if (!cmd.startsWith('docker-compose') && !cmd.startsWith('sh ')) return step;
  const own = OWN.flatMap(([command, ...rules]) => (command.test(cmd) ? rules : []));
  const plain = (text: string) =>
    [...RULES, ...own].reduce((done, [pattern, by]) => done.replace(pattern, by), text);
  // Drop BuildKit's output. Concurrent builds share steps, and which build runs a shared step varies between runs.
  const stdout = /^#\d+ \[\S+ internal\] load metadata/m.test(step.stdout) ? '' : step.stdout;
  const stderr = exit === 0 ? step.stderr : step.stderr.replace(PROGRESS, '');
  return {
    ...step,
    stdout: plain(stdout),
    stderr: plain(stderr),
    ...(AT_ONCE.test(cmd) ? { compare: 'loose' } : {}),
  };
}
