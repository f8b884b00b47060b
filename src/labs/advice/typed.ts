/** Tips about commands that aren't understood: copied placeholders, a missing `docker`, and typos. */
import { isDockerId } from '../../api/index.ts';
import { distance, nearest } from '../../lib/base/index.ts';
import { flagValues, nodeNamed } from '../../model/index.ts';
import { dockerCallsIn, lessonWords } from '../commands/lesson-words.ts';
import { containersOn, corrected, hasFailed, onDocker, withWord } from './rule.ts';
import type { Known, Line, Remark, Rule } from './rule.ts';
import type { Tip } from './tips.ts';

/**
 * Matches `<token>`, `{worker-token}` and `[SERVICE]`, but not `{{.Name}}` or the redirection `<file`. The shell
 * rejects `<token>` before any program sees it, so only the failed line itself can show it.
 */
const PLACE =
  /(?<=\bdocker\b.*[ =])(<[a-z][\w -]*>|\{[a-z][\w-]*\}|\[[a-z][\w -]*\])(?=(:\d+)?(\s|$))/i;

export const onPlaceholder: Rule = (line, known) => {
  const { node, text, facts } = line;
  const name = facts && hasFailed(facts) ? PLACE.exec(text)?.[0] : undefined;
  if (name === undefined) return undefined;
  if (dockerCallsIn(text).some((call) => call.name === 'swarm join'))
    return onToken(line, name, known);
  const meant = exampleOf(line, name, known);
  if (meant === undefined) return { tip: { kind: 'placeholder', name } };
  return {
    tip: { kind: 'placeholder-example', word: name, meant },
    command: { node, text: text.replace(name, meant) },
  };
};

function onToken({ node, text }: Line, name: string, { model }: Known): Remark {
  const { leader } = model;
  if (leader === undefined) {
    const other = model.nodes.find((each) => each.name !== node)?.name ?? node;
    return {
      tip: { kind: 'token-without-swarm', name },
      command: { node: other, text: 'docker swarm init --advertise-addr eth0' },
    };
  }
  const role = /manager.?token/i.test(text) ? 'manager' : 'worker';
  const address = `${nodeNamed(model, leader)!.address}:2377`;
  return {
    tip: { kind: 'token', name, leader },
    command: { node, text: `docker swarm join --token {${role}-token} ${address}`, of: leader },
  };
}

function exampleOf({ node, text }: Line, place: string, { model }: Known): string | undefined {
  const calls = dockerCallsIn(text);
  // The name of a new image is the learner's own choice.
  if (calls.some(({ verb }) => verb === 'build')) return undefined;
  const type = /service|node|image/i.exec([place, ...calls.map(({ noun }) => noun)].join(' '));
  if (!type) return containersOn(model, node)[0]?.name;
  const examples = {
    service: model.services[0]?.name,
    node: model.nodes.at(-1)?.name,
    image: 'nginx',
  };
  return examples[type[0].toLowerCase() as keyof typeof examples];
}

/** Subcommands that take arguments. A test compares them with the CLI. */
// untranslated: commands
export const SUBCOMMANDS = (
  'builder compose config container context image manifest network node plugin pull push rmi run secret ' +
  'service stack swarm system volume'
).split(' ');
/** `node` and `service` are also the names of programs, which take other arguments. */
const SWARM_VERB =
  /^(create|demote|inspect|list|logs|ls|promote|ps|remove|rm|rollback|scale|update)$/;

export const withoutDocker: Rule = (line) => {
  const { facts } = line;
  if (!facts) return undefined;
  const tried = [...facts.notFound, ...(hasFailed(facts) ? facts.programs : [])];
  const [name] =
    tried.find(([first = '', second = '']) => {
      if (first === 'node' || first === 'service') return SWARM_VERB.test(second);
      return first === 'images' || (SUBCOMMANDS.includes(first) && second !== '');
    }) ?? [];
  if (name === undefined) return undefined;
  return { tip: { kind: 'without-docker', name }, command: withWord(line, name, `docker ${name}`) };
};

export const onCapital: Rule = (line) => {
  const [name] = line.facts?.notFound.find(([first]) => first?.toLowerCase() === 'docker') ?? [];
  if (name === undefined || name === 'docker') return undefined;
  return { tip: { kind: 'capital' }, command: withWord(line, name, 'docker') };
};

export const onMisspelledDocker: Rule = (line) => {
  const meant = 'docker';
  const isNear = (name = '') => name.length <= meant.length + 1 && distance(name, meant) === 1;
  const [word] = line.facts?.notFound.find(([name]) => isNear(name)) ?? [];
  // If Docker did run, the missing program may be a container's.
  if (word === undefined || line.call) return undefined;
  return {
    tip: { kind: 'unknown-command', group: line.node, word, meant },
    command: withWord(line, word, meant),
  };
};

/** `[node1] ~ # `, or the `$ ` or `# ` in documentation. After `#`, the shell sees a comment and runs nothing. */
const PROMPT = /^(?:\[\w+\] *~ *[#$] *|[#$] *(?=docker ))(\S.*)$/;

export const onPrompt: Rule = ({ node, text, call }) => {
  const command = call ? undefined : PROMPT.exec(text)?.[1];
  if (command === undefined) return undefined;
  return { tip: { kind: 'pasted-prompt' }, command: { node, text: command } };
};

export const onUnknownWord: Rule = (line, { lesson }) => {
  const { call } = line;
  if (call?.usage?.kind !== 'unknown-command') return undefined;
  const { word, known } = call.usage;
  const [, head = '', flag = ''] = /^(\w+)(--?\w.*)$/.exec(word) ?? [];
  if (known.includes(head))
    return {
      tip: { kind: 'missing-space', word: flag, meant: head },
      command: withWord(line, word, `${head} ${flag}`),
    };
  // On a tie, prefer the word in the step's command.
  const asked = lesson?.shown.flatMap(lessonWords) ?? [];
  const likely = [...asked.filter((each) => known.includes(each)), ...known.toSorted()];
  const meant = nearest(word.toLowerCase(), likely);
  if (meant === undefined) return undefined;
  const group = `docker ${call.command}`.trim();
  return {
    tip: { kind: 'unknown-command', group, word, meant },
    command: withWord(line, word, meant),
  };
};

/** `web 3`, `web = 3` or `web:3`, where `docker service scale` wants `web=3`. */
export const onScalePair: Rule = (line) => {
  if (line.call?.command !== 'service scale' || !hasFailed(line.call)) return undefined;
  const text = line.text.replace(/(?<=\bscale\b.* \w[\w.-]*)(?: *[=:] *| +)(?=\d+( |$))/g, '=');
  if (text === line.text) return undefined;
  return { tip: { kind: 'scale-pair' }, command: corrected(line, text) };
};

export const onDockerId = onDocker(/^login$/, ({ call, facts }) => {
  const [name] = flagValues(call, 'username');
  const isRefused = call.args.length === 0 && facts.apiErrors.some(({ status }) => status === 401);
  // Docker Hub also accepts an email address.
  if (!isRefused || !name || isDockerId(name) || name.includes('@')) return undefined;
  return { tip: { kind: 'bad-docker-id', name } };
});

export const onDashes: Rule = (line) => {
  const { call } = line;
  if (!call || !hasFailed(call)) return undefined;
  const { words, args, flags, usage } = call;
  // After the image or the container, flags belong to another program: `find -name`.
  const end = /^\w/.test(args[0] ?? '') ? words.length - args.length : undefined;
  let { text } = line;
  let tip: Tip | undefined;
  for (const word of words.slice(0, / (run|exec|create)$/.test(call.command) ? end : undefined)) {
    const [, dash, name = ''] = /^([-–—])(\w.*)$/.exec(word) ?? [];
    const isLong = /^(rm|[a-z][a-z-]{3,})(=|$)/.test(name);
    // The client reads `-publish` as `-p ublish`.
    const isMisread = usage?.kind === 'bad-flag' || flags.some(([long]) => long === name);
    if (dash === undefined || (dash === '-' && !(isLong && isMisread))) continue;
    const meant = `${isLong ? '--' : '-'}${name}`;
    // Explain the first mistake, and fix all of them.
    tip ??= { kind: dash === '-' ? 'one-dash' : 'typographic-dash', word, meant };
    text = withWord({ ...line, text }, word, meant)?.text ?? text;
  }
  return tip && { tip, command: corrected(line, text) };
};
