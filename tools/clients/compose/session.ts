/**
 * A session in a Compose project's folder, run with the real `docker-compose` against a served node. Records
 * each command's output and the node's state after it.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { RandomStream } from '../../../src/lib/base/index.ts';
import { listen } from '../../../src/bin/serve/listen.ts';
import { find, pluginOf } from '../found.ts';
import { Lockstep } from '../lockstep.ts';
import {
  callClient,
  environmentIn,
  socketIn,
  writeFiles,
  type Answer,
  type Reference,
} from '../real-client.ts';
import { NODE, typedIn, type SharedFolder } from '../scene.ts';
import { typedMachine, type TypedRound, type TypedStep } from '../typed.ts';
import { composeLine } from './lines.ts';
import { SERVICE_NAMES, projectOf } from './projects.ts';

/** Number of commands per session. */
export const SESSION = 12;
const PAUSE_US = 5_000_000;

const STATE = 'sh ../state';
/**
 * All container fields that Compose controls, except addresses: containers are created concurrently and get
 * them in nondeterministic order.
 */
const CONTAINER = [
  '{{.Name}} {{.State.Status}} {{.State.ExitCode}}',
  '{{printf "%.7s" (index .Config.Labels "com.docker.compose.config-hash")}}',
  '{{json .Config}} {{json .HostConfig}} {{json .Mounts}}',
  '{{range $name, $on := .NetworkSettings.Networks}}{{$name}} {{json $on.Aliases}} {{end}}',
].join(' ');
const STATE_SCRIPT = `docker ps -aq | xargs -r docker inspect --format '${CONTAINER}' | sort
docker network ls -q | xargs docker network inspect --format '{{.Name}} {{.Driver}} {{.Internal}} {{.Attachable}} {{json .Options}} {{json .Labels}}' | sort
docker volume ls -q | xargs -r docker volume inspect --format '{{.Name}} {{.Driver}} {{json .Options}} {{json .Labels}}' | sed 's/^[0-9a-f]\\{64\\}/anonymous/' | sort
docker images --format '{{.Repository}}:{{.Tag}}' | sort
`;

const shellWord = (text: string) =>
  /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'"'"'`)}'`;

/**
 * Rewrites the version in real Compose's output from 2.40.1, which can be installed, to 2.40.3, which is
 * simulated. conda-forge's build of 5.5.1 doesn't know its version.
 */
const asSimulated = (text: string) =>
  text
    .replace(/(?<=^Docker Compose version |"version":")(?=2)/g, 'v')
    .replaceAll('2.40.1', '2.40.3')
    .replace(/(?<=^Docker Compose version |^\{"version":")dev\b/, 'v5.5.1')
    .replace(/^dev\n$/, '5.5.1\n')
    .replace(/(?<=compose\.version(?:": ?"|=))(?=[",])/g, '5.5.1');

/** The first of the two lines that Compose 5.5 prints by mistake for a new network or volume. */
const DOUBLED = /^(.*\b(?:Network|Volume) .*Creat(?:ing|ed).*\n)(?=(?:.*\n)*\1)/gm;

/**
 * Whether the state after this command is nondeterministic. When real Compose recreates a service and scales it
 * down at once, it may keep any of the old containers. An error aborts all concurrent work at an arbitrary point.
 */
function isDrawn({ exit, stderr }: Answer): boolean {
  const begun = (verb: string) =>
    [...stderr.matchAll(new RegExp(`^ (?:Container )?(\\S+?)(-\\d+)? +${verb} *$`, 'gm'))].map(
      ([, name = '', number = '']) => ({ name, number }),
    );
  if (exit !== 0) return begun('\\w+ing').length > 1;
  const recreated = begun('Recreate');
  return begun('Removing').some(({ name }) => recreated.some((other) => other.name === name));
}

/** Generates a random sequence of commands, each a program and its arguments. */
function linesOf(random: RandomStream, services: readonly string[]): (readonly string[])[] {
  const lines = Array.from({ length: SESSION }, (_, at) => {
    if (at === 0 && random.chance(3, 4)) return ['docker-compose', 'up', '-d'];
    return ['docker-compose', ...composeLine(random, services)];
  });
  // Imitate a user who edits the Compose file and runs `up` again.
  const at = random.between(2, SESSION - 2);
  lines.splice(at, 2, ['cp', 'changed.yaml', 'compose.yaml'], ['docker-compose', 'up', '-d']);
  return lines;
}

export function playSession(reference: Reference, seed: number): Promise<TypedRound> {
  const random = new RandomStream(seed, 'compose session');
  const project = projectOf(random);
  const services = SERVICE_NAMES.filter((name) =>
    project['compose.yaml']!.includes(`\n  ${name}:`),
  );
  return typeSession(reference, String(seed), project, linesOf(random, services));
}

/** Runs the commands in order in a folder with the given files; each is a program and its arguments. */
export async function typeSession(
  { program, release }: Reference,
  name: string,
  files: Readonly<Record<string, string>>,
  lines: readonly (readonly string[])[],
): Promise<TypedRound> {
  const home = join(tmpdir(), 'drydock-typed', name);
  const place: SharedFolder = {
    home,
    folder: join(home, 'shop'),
    files: { ...files, '../state': STATE_SCRIPT },
  };
  rmSync(home, { recursive: true, force: true });
  writeFiles(place.folder, place.files);
  const buildx = find('buildx');
  if (buildx !== undefined) {
    const plugin = join(home, '.docker/cli-plugins/docker-buildx');
    mkdirSync(dirname(plugin), { recursive: true });
    writeFileSync(plugin, pluginOf(buildx), { mode: 0o755 });
  }
  const { host } = await typedMachine(release, 'images', place);
  const server = await listen(host, NODE, socketIn(home));
  const lockstep = new Lockstep(host, server, true);
  const env = environmentIn(home);

  const typed: TypedStep[] = [];
  const keep = async (cmd: string, answered: (at: number) => Promise<Answer>) => {
    await host.runTo((await host.clock()).now + PAUSE_US);
    const { now: at } = await host.clock();
    const { stdout, stderr, exit } = await answered(at);
    const told = asSimulated(stdout);
    const complained = asSimulated(stderr).replace(DOUBLED, '');
    typed.push({ node: NODE, cmd, at, stdout: told, stderr: complained, exit });
  };
  const inMachine = (cmd: string) => async () => {
    const { stdout, stderr, exitCode } = await host.exec({
      node: NODE,
      command: typedIn(place, cmd),
    });
    return { stdout, stderr, exit: exitCode ?? 137 };
  };
  try {
    for (const [typist = '', ...words] of lines) {
      const cmd = [typist, ...words.map(shellWord)].join(' ');
      const file = typist === 'docker-compose' ? program : typist;
      const call = { program: file, words, folder: place.folder, env };
      // This computer and the node each have a copy of the files, so commands other than Compose run on both.
      if (typist !== 'docker-compose') await inMachine(cmd)();
      await keep(cmd, (at) => callClient(call, at, lockstep));
      const answer = typed.at(-1)!;
      if (isDrawn(answer)) {
        if (answer.exit === 0) typed.pop();
        break;
      }
      if (typist === 'docker-compose') await keep(STATE, inMachine(STATE));
    }
  } finally {
    server.close();
    server.closeAllConnections();
    await host.stop();
    rmSync(home, { recursive: true, force: true });
  }
  return { name: `session ${name}`, release, scene: 'images', place, typed };
}
