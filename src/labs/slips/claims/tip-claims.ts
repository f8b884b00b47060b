/**
 * A test of each tip's claim. A tip that says "that" or "you" about a command must mean the latest one.
 * Untranslated: the strings are commands.
 */
import type { Tip } from '../../advice/tips.ts';
import { hasFailed, hasWorked, mentions, textOfCommand, wrote } from './witness.ts';
import type { Claim, Claims, Witness } from './witness.ts';

const typed = ({ latest }: Witness) => textOfCommand(latest);
const isRunning = ({ latest }: Witness) => latest.status === undefined;
const failedWith = (word: string, w: Witness) => hasFailed(w.latest) && typed(w).includes(word);
const flagOf = ({ latest }: Witness, flag: string) =>
  latest.docker.flatMap(({ flags }) => flags).find(([name]) => name === flag)?.[1];

const ask = async (command: string, { now, latest }: Witness) =>
  (await now.ask(latest.node, command)) ?? '';
const stateOf = (name: string, { now, latest }: Witness) =>
  now.stateOf({ kind: 'container', name, node: latest.node });

/** The latest command worked with the learner's word, which isn't the one that the step asks for. */
const isOtherWord: Claim<{ word: string; meant: string }> = ({ word, meant }, w) =>
  hasWorked(w.latest) && word !== meant && typed(w).includes(word) && w.asked.includes(meant);

const madeInstead =
  (own: string, wanted: RegExp): Claim<Tip> =>
  (_, w) =>
    wrote(w.latest, own, /create/) && wanted.test(w.asked);

/** The mounts of the containers on the learner's node, as `TYPE NAME SOURCE`. */
const mountsOf = (w: Witness) =>
  ask(
    `docker inspect -f '{{range .Mounts}}{{.Type}} {{.Name}} {{.Source}} {{end}}' $(docker ps -aq)`,
    w,
  );

/** The ports of the newest container, or of the service that the latest command made. */
const portsOf = (w: Witness) =>
  wrote(w.latest, 'service', /create/)
    ? ask(`docker service ls -f name=${flagOf(w, 'name') ?? ''} --format '{{.Ports}}'`, w)
    : ask(`docker ps -l --format '{{.Ports}}'`, w);

const publishes: Claim<{ port: number; meant: string }> = async ({ port, meant }, w) => {
  const ports = await portsOf(w);
  return ports.includes(`:${port}->`) && !ports.includes(`:${meant}->`);
};

const joinedAs =
  (role: string): Claim<{ node: string }> =>
  async ({ node }, w) =>
    flagOf(w, 'token') === (await w.now.ask('', `docker swarm join-token -q ${role}`)) &&
    (await w.now.ask('', `docker node inspect -f '{{.Spec.Role}}' ${node}`)) === role;

/** `sign` is that of the learner's number minus one that the step names. */
const isScaled =
  (sign: number): Claim<{ name: string; count: number }> =>
  async ({ name, count }, { now, asked }) =>
    (await now.ask(
      '',
      `docker service inspect -f '{{.Spec.Mode.Replicated.Replicas}}' ${name}`,
    )) === String(count) &&
    !!asked.match(/\b\d+\b/g)?.some((n) => Math.sign(count - Number(n)) === sign);

/** A service's running tasks, as `NAME NODE`. */
const tasksOf = async (name: string, { now }: Witness) =>
  (await now.ask('', `docker service ps --format '{{.Name}} {{.Node}} {{.CurrentState}}' ${name}`))
    ?.split('\n')
    .filter((row) => row.includes(' Running'))
    .join('\n') ?? '';

export const TIP_CLAIMS: Claims<Tip> = {
  'open-quote': (_, { latest }) => latest.hasOpenQuote,
  'container-shell': (_, { commands }) =>
    commands.some(({ status, docker }) => status === undefined && docker.length > 0),
  endless: ({ name }, w) => isRunning(w) && typed(w).includes(name.split(' ').at(-1)!),
  'ignores-interrupt': async ({ name }, w) =>
    wrote(w.latest, 'container', /kill/) && (await stateOf(name, w)) === 'running',
  attached: async ({ name }, w) => isRunning(w) && (await stateOf(name, w)) === 'running',

  'pasted-prompt': (_, w) => /^[[#$]/.test(typed(w)) && w.latest.docker.length === 0,
  placeholder: ({ name }, w) => failedWith(name, w),
  'placeholder-example': ({ word }, w) => failedWith(word, w),
  'token-without-swarm': ({ name }, w) => failedWith(name, w) && !w.now.manager,
  token: async ({ name, leader }, w) =>
    failedWith(name, w) && !!(await w.now.ask(leader, 'docker swarm join-token -q worker')),
  capital: (_, { latest }) => latest.notFound.some(([name]) => /^docker$/i.test(name!)),
  'without-docker': async ({ name }, w) =>
    failedWith(name, w) && (await ask(`docker ${name} --help`, w)).includes(`docker ${name}`),
  'missing-space': ({ word, meant }, w) => failedWith(meant + word, w),
  'unknown-command': ({ word, meant }, w) => failedWith(word, w) && word !== meant,
  'scale-pair': (_, w) => failedWith('scale', w),
  'one-dash': ({ word, meant }, w) => failedWith(word, w) && meant === `-${word}`,
  'typographic-dash': ({ word }, w) => failedWith(word, w) && !word.startsWith('-'),
  'bad-docker-id': ({ name }, w) =>
    failedWith(name, w) && (name.length < 4 || name.length > 30 || /[^a-z\d]/.test(name)),

  'other-directory': ({ word, meant }, { latest }) =>
    latest.lines.at(-1)?.directory === word && word !== meant,
  'other-node': ({ word, meant }, { latest, step }) =>
    latest.node === word &&
    step.solution.some((line) => line.kind === 'command' && line.command.node === meant),
  'host-redirect': ({ node }, w) => w.latest.node === node && /exec [^'"]*>|['"] *>/.test(typed(w)),
  'bind-for-volume': async ({ word }, w) => (await mountsOf(w)).includes(`bind  ${word} `),
  'volume-for-bind': async ({ name }, w) => (await mountsOf(w)).includes(`volume ${name} `),
  'other-target': async ({ name, port, exposed }, w) =>
    (await ask(`docker port ${name}`, w)).includes(`${port}/tcp`) &&
    w.asked.includes(`:${exposed}`),
  'other-container': isOtherWord,
  'on-host': ({ word }, w) =>
    hasWorked(w.latest) && w.latest.node === word && !/\bdocker\b.* exec /.test(typed(w)),
  'other-object': (tip, w) => w.latest.writes.length > 0 && isOtherWord(tip, w),
  'container-for-service': madeInstead('container', /service create/),
  'service-for-container': madeInstead('service', /docker (container )?(run|create)/),
  'config-for-secret': madeInstead('config', /secret create/),
  'secret-for-config': madeInstead('secret', /config create/),
  'volume-for-network': madeInstead('volume', /network create/),
  'network-for-volume': madeInstead('network', /volume create/),
  'other-name': (tip, w) =>
    w.latest.docker.some(({ command }) => / (run|create|build)$/.test(command)) &&
    isOtherWord(tip, w),
  'no-name': ({ name }, w) =>
    hasWorked(w.latest) && !flagOf(w, 'name') && !flagOf(w, 'tag') && w.asked.includes(name),
  'no-port': async ({ name }, w) =>
    !flagOf(w, 'publish') &&
    (await w.now.ask(w.latest.node, `curl -sm 2 localhost:${name}`)) === undefined,
  'chosen-port': (tip, w) => !flagOf(w, 'publish')?.includes(':') && publishes(tip, w),
  'other-port': publishes,
  'empty-node': async ({ node, name }, w) => !mentions(await tasksOf(name, w), node),

  'too-early': (_, { latest, asked }) =>
    latest.docker.some(({ command }) => asked.indexOf(command.split(' ').at(-1)!) > 0),
  'manager-token': joinedAs('manager'),
  'worker-token': joinedAs('worker'),
  interrupted: async ({ name }, w) =>
    wrote(w.latest, 'container', /kill/) &&
    !flagOf(w, 'detach') &&
    (await stateOf(name, w)) === 'exited',
  'other-context': async ({ word, directory, meant }, w) =>
    directory !== meant &&
    (await ask(`cd ${w.latest.lines.at(-1)!.directory}; cd ${word}; pwd`, w)) === directory,
  'tag-for-build': async ({ name, word }, w) => {
    const [own, old] = (await ask(`docker inspect -f '{{.Id}}' ${name} ${word}`, w)).split('\n');
    return own === old;
  },
  'too-many-replicas': isScaled(1),
  'too-few-replicas': isScaled(-1),
  'idle-node': async ({ word, name, task, node }, w) => {
    const tasks = await tasksOf(name, w);
    return !mentions(tasks, word) && tasks.includes(`${task} ${node} `);
  },
  'other-value': isOtherWord,
  'mix-up': ({ word, meant }, w) =>
    typed(w).includes(word) && !mentions(typed(w), meant) && mentions(w.asked, meant),
  'service-name': async ({ name }, w) =>
    (await stateOf(name, w)) === 'gone' && !!(await w.now.ask('', `docker service ps ${name}`)),
};
