/** Commands that people type in a Compose project's folder. */
import type { RandomStream } from '../../../src/lib/base/index.ts';
import { dockerCommands, type Group } from '../../../src/docker/cli/index.ts';
import { withFlags } from '../plausible.ts';

type Line = readonly string[];

/** A fixed time range for `events`. A relative one would use this computer's clock, not the simulated node's. */
const PAST = '--since 2026-01-15T09:00:00 --until 2026-01-15T09:00:45';

/** `@` is replaced with one of the project's services, `?` with one that may not exist. */
const LINES: readonly (readonly [weight: number, ...lines: readonly string[]])[] = [
  [
    14,
    'up -d',
    'up -d',
    'up -d',
    'up -d',
    'up -d @',
    'up -d --build',
    'up -d --force-recreate',
    'up -d --no-recreate',
    'up -d --remove-orphans',
    'up -d --scale @=2',
    'up -d --no-deps @',
    'up --wait',
    'up -d --always-recreate-deps @',
    'up -d -V',
    'up --no-start',
    'up -d -t 1',
    'up -d --pull always @',
    'up -d --no-build',
    'up -d --quiet-pull',
    'up -d ?',
    'up -d --wait @',
    'up --abort-on-container-exit job',
    'up --exit-code-from job job',
    'up job',
  ],
  [
    6,
    'ps',
    'ps',
    'ps -a',
    'ps -q',
    'ps --services',
    'ps @',
    'ps --format json',
    'ps -a --status exited',
    'ps --format {{.Name}}\t{{.State}}',
    'ps --filter status=running',
    'ps --orphans=false',
    'ps ?',
    'ps --no-trunc',
    'ps --format "table {{.Service}}"',
    'ps --status paused -q',
  ],
  [
    4,
    'logs',
    'logs',
    'logs @',
    'logs --no-color',
    'logs --tail 1',
    'logs --no-log-prefix @',
    'logs ?',
    'logs -t @',
    'logs --index 1 @',
    'logs -n 2 @',
    'logs --since 2026-01-15T09:00:30 @',
    'logs --tail x',
  ],
  [
    4,
    'exec -T @ echo hi',
    'exec @ true',
    'exec -T @ sh -c "exit 4"',
    'exec -T -e A=b @ env',
    'exec ? ls',
    'exec -d @ sleep 5',
    'exec -T -w /tmp @ pwd',
    'exec -T -u 1 @ id -u',
    'exec --index 2 @ hostname',
    'exec -T @ nosuch',
    'exec @',
    'exec -T --index 9 @ true',
  ],
  [
    4,
    'run --rm @ echo once',
    'run --rm -T @ sh -c "exit 5"',
    'run -d @ sleep 100000',
    'run --rm ? true',
    'run --rm --no-deps @ env',
    'run --name one @ echo one',
    'run --rm -e A=b -w /tmp @ sh -c "echo $A; pwd"',
    'run --rm --entrypoint echo @ x',
    'run --rm -P @ true',
    'run --rm -v ./site:/x @ ls /x',
    'run --rm -l a=b @ true',
    'run --rm --service-ports @ true',
    'run',
    'run --rm --build @ true',
    'run -q --rm @ true',
    'run --rm tools true',
  ],
  [3, 'stop', 'stop @', 'stop -t 1', 'stop ?', 'stop -t 0 @ ?'],
  [3, 'start', 'start @', 'start ?', 'start --wait'],
  [3, 'restart', 'restart @', 'restart -t 1 @', 'restart --no-deps @', 'restart ?'],
  [2, 'pause', 'pause @', 'pause ?'],
  [2, 'unpause', 'unpause @', 'unpause'],
  [
    3,
    'scale @=2',
    'scale @=1',
    'scale @=0',
    'scale @=3 --no-deps',
    'scale @=x',
    'scale @',
    'scale ?=2',
  ],
  [
    4,
    'down',
    'down',
    'down -v',
    'down --remove-orphans',
    'down --rmi local',
    'down -t 1',
    'down @',
    'down --rmi all',
    'down --rmi x',
    'down ?',
  ],
  [
    3,
    'cp notes.txt @:/tmp/',
    'cp @:/etc/hostname .',
    'cp @:/etc/passwd -',
    'cp notes.txt ?:/tmp/x',
    'cp @:/nosuch .',
    'cp notes.txt out.txt',
    'cp --index 2 notes.txt @:/tmp',
    'cp site @:/tmp',
    'cp notes.txt @:/no/such/x',
    'cp @:/tmp ?:/tmp',
  ],
  [2, 'top', 'top @', 'top ?'],
  [
    2,
    'port web 80',
    'port web 443',
    'port web',
    'port db 1',
    'port --protocol udp web 80',
    'port --index 2 web 80',
    'port web x',
  ],
  [2, 'images', 'images @', 'images -q', 'images --format json', 'images ?'],
  [2, 'ls', 'ls -a', 'ls -q', 'ls --format json', 'ls --filter name=sho', 'ls --filter x=y'],
  [
    2,
    'kill',
    'kill @',
    'kill -s HUP @',
    'kill -s TERM',
    'kill -s NOSUCH @',
    'kill --remove-orphans',
    'kill ?',
  ],
  [3, 'rm -f', 'rm -f @', 'rm -fs', 'rm -fsv @', 'rm', 'rm -f ?', 'rm --stop --force'],
  [1, 'wait job', 'wait ?', 'wait --down-project job'],
  [
    2,
    'create',
    'create @',
    'create --build',
    'create --force-recreate',
    'create --scale @=2',
    'create --no-build --pull never',
  ],
  [
    2,
    'pull',
    'pull @',
    'pull -q',
    'pull --ignore-buildable',
    'pull --include-deps @',
    'pull --policy missing',
    'pull ?',
  ],
  [
    2,
    'build',
    'build @',
    'build -q',
    'build --no-cache api',
    'build --build-arg WHO=me api',
    'build ?',
    'build --pull',
  ],
  [
    3,
    'config',
    'config --services',
    'config -q',
    'convert',
    'config --images',
    'config --volumes',
    'config --hash "*"',
    'config --profiles',
    'config @',

    'config --networks',
    'config ?',
  ],
  [1, `events ${PAST}`, `events --json ${PAST} @`],
  [1, 'volumes', 'volumes -q', 'volumes --format json', 'volumes @'],
  [
    1,
    'version',
    'version --short',
    'version -f json',
    '--version',
    '',
    'nosuch',
    'help up',
    'up --help',
    '-h',
  ],
  [
    1,
    'stats --no-stream nosuch',
    'commit @ me/snap:1',
    'export -o x.tar @',
    'push --ignore-push-failures ?',
  ],
  [1, 'attach job', 'attach --no-stdin ?', 'bridge transformations list'],
];
const OFTEN = LINES.flatMap(([weight, ...lines]) => Array.from({ length: weight }, () => lines));

/** Global Compose flags, which go before the subcommand. */
const BEFORE: readonly string[] = [
  '-p other',
  '-f bad.yaml',
  '-f compose.yaml -f more.yaml',
  '--profile debug',
  '--profile *',
  '--env-file app.env',
  '--env-file nosuch.env',
  '-f nosuch.yaml',
  '--ansi never',
  '--progress quiet',
  '--progress plain',
  '--progress json',
  '--progress x',
  '-p Bad!',
  '--project-directory .',
  '--compatibility',
  '--profile debug',
  '--profile debug',
  '-f changed.yaml',
  '--all-resources',
  '--parallel 1',
];

const group = dockerCommands.commands.find(({ name }) => name === 'compose') as Group;
/** Commands that wait for the user, or are compared elsewhere (`node tools/compose/main.ts`). */
const LEFT_OUT =
  /^(watch|publish|config|bridge|attach|stats|wait|events|logs|push|exec|run|up|export)$/;
const COMMANDS = group.commands.flatMap((item) =>
  item.kind === 'command' && !LEFT_OUT.test(item.name) ? [item] : [],
);
const NEVER =
  /^(dry-run|follow|watch|environment|help|resolve-image-digests|lock-image-digests|check|print|sbom|provenance|builder|ssh|push|interactive)$/;

/** Splits on spaces, except inside double quotes. */
const wordsOf = (text: string): Line =>
  [...text.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word]) => quoted ?? word!);

/**
 * Generates a random Compose command for a project with these services. Returns its arguments, without the
 * program name.
 */
export function composeLine(random: RandomStream, services: readonly string[]): Line {
  const before = random.chance(1, 8) ? wordsOf(random.pick(BEFORE)) : [];
  const anyone = () => random.pick([...services, 'nosuch', 'web', 'job']);
  if (random.chance(1, 8)) {
    const command = random.pick(COMMANDS);
    const flags = command.flags.filter(({ name }) => !NEVER.test(name));
    const operands = random.chance(1, 2) ? [anyone()] : [];
    return [...before, ...withFlags(random, [command.name], flags, { operands })];
  }
  const line = wordsOf(random.pick(random.pick(OFTEN)));
  const filled = line.map((word) =>
    word.replace(/^@/, () => random.pick(services)).replace(/^\?/, anyone),
  );
  return [...before, ...filled];
}
