/** Tests for the generated help: it lists what the tools parse, and has none of the real programs' prose. */
import { expect, test } from 'vitest';
import { runShell } from '../shell/testdata/machine.ts';
import { HOST_TOOLS, PACKAGED_TOOLS, TOOLS, type Tool } from './catalog.ts';

const NOTICE = "This is Drydock's short help.";

/**
 * Every tool, once for each program that it acts as. The help of `chaos`, `git` and `linuxkit` is Drydock's own.
 */
const PROGRAMS = [
  ...TOOLS.filter(({ only }) => only !== 'gnu').flatMap((tool) => [
    { tool, program: 'busybox' },
    ...(tool.debianUsage === undefined ? [] : [{ tool, program: 'busybox-debian' }]),
  ]),
  ...[...TOOLS, ...HOST_TOOLS, ...PACKAGED_TOOLS]
    .filter(({ only }) => only !== 'busybox')
    .map((tool) => ({ tool, program: tool.name })),
].filter(({ tool }) => !/^(chaos|git|linuxkit)$/.test(tool.name));

/** Runs a script in which `run ARGS` calls the program, and returns the start of each call's output. */
function output({ tool, program }: { tool: Tool; program: string }, script: string): string {
  const path = `/tmp/${tool.name}`;
  const run = `run() { timeout 1 '${path}' "$@" 2>&1 | head -n 200; }`;
  return runShell('bash', ['-c', `${run}; ${script}`], { [path]: `#!drydock ${program}\n` }).text;
}

/** The options that a help text lists, such as `-w|--width=VALUE`. */
const entriesIn = (text: string) => text.split(NOTICE)[1]?.match(/(?<= {2})\S+( VALUE)?/g) ?? [];

/** Lines from the first usage line on that describe an option, or that read as a sentence. */
function proseIn(text: string): string[] {
  const described = /^\s*-\S.*(\t| {2})[A-Za-z]+( |$)/;
  const sentence = /^\s*[A-Z][a-z]+ \w|(^| )[a-z]+ [a-z]+ [a-z]+ [a-z]+/;
  const own = /^(This is Drydock's short help\.|Try [`']|\s*or:|usage:)/i;
  const lines = text.split('\n');
  const start = lines.findIndex((line) => /^usage\b/i.test(line));
  return (start < 0 ? [] : lines.slice(start)).filter(
    (line) => !own.test(line) && (described.test(line) || sentence.test(line)),
  );
}

test('the check for prose finds descriptions, and passes usage lines', () => {
  const prose = ['Paint FILEs', '\t-b\tBlue', ' -r, --red   paint it red', 'and then let it dry'];
  const usage = ['Usage: paint [-br] FILE...', '  or:  paint -l', '  -b  -r|--red VALUE'];
  expect(proseIn([...usage, ...prose].join('\n'))).toEqual(prose);
});

test('no help and no usage error contains prose', { tags: ['slow'] }, () => {
  const found = PROGRAMS.flatMap((program) =>
    output(program, 'for a in --help -h -% --no-such ""; do run $a; echo ====; done')
      .split('====\n')
      .flatMap(proseIn)
      .map((line) => `${program.tool.name}: ${line}`),
  );
  for (const command of ['bash --help', 'bash -Q', '/tmp/busybox']) {
    const { text } = runShell('bash', ['-c', command], { '/tmp/busybox': '#!drydock busybox\n' });
    expect(text).toContain(NOTICE);
    found.push(...proseIn(text));
  }
  expect(found).toEqual([]);
});

test(
  'every tool with usage lines answers --help, and accepts each option that it lists',
  { tags: ['slow'] },
  () => {
    const wrong = PROGRAMS.flatMap((program) => {
      const { name, gnuUsage, plainHelp } = program.tool;
      const isApplet = program.program.startsWith('busybox');
      // mawk has no long options.
      const help = output(program, name.endsWith('awk') && !isApplet ? 'run' : 'run --help');
      const hasHelp = isApplet ? !plainHelp : gnuUsage !== undefined;
      if (hasHelp && !help.includes(NOTICE)) return [`${name}: no help`];
      const options = entriesIn(help).flatMap((entry) => {
        const [names = '', value] = entry.replace(/\[.*/, '').split(/[ =]/);
        return names
          .split('|')
          .map((option) => (value ? `${option}${option.startsWith('--') ? '=' : ' '}1` : option));
      });
      const calls = options.map((option) => `run ${option}`);
      const refusals = /^.*((invalid|unrecognized) option|not simulated: \S+ -).*/gm;
      return output(program, calls.join('; ')).match(refusals) ?? [];
    });
    expect(wrong).toEqual([]);
  },
);

test('help lists all spellings of an option, and leaves out refused options', () => {
  expect(runShell('bash', ['-c', 'mountpoint --help; mountpoint --devno /; echo $?']).text).toBe(
    '\nUsage:\n mountpoint [-qd] /path/to/directory\n\n' +
      `${NOTICE} The simulated program accepts these options:\n  -q|--quiet  -d|--fs-devno  --nofollow\n` +
      'not simulated: mountpoint -x\n125\n',
  );
});

test.each([
  ['bash', 'ls --help', 1, 0],
  ['bash', 'bash --help', 1, 0],
  ['bash', 'hostname --help', 1, 255],
  ['bash', 'ping --help', 2, 2],
  ['bash', 'useradd --no-such', 2, 2],
  ['bash', 'sed', 2, 1],
  ['ash', 'ls --help', 2, 0],
  ['ash', 'grep -Q', 2, 2],
] as const)('%s: %s prints help to descriptor %i and exits with %i', (shell, line, fd, status) => {
  const { text, exit } = runShell(shell, ['-c', `${line} ${3 - fd}>/dev/null`]);
  expect(text).toContain(NOTICE);
  expect(exit).toBe(status);
});
