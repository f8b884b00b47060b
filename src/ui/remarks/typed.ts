/** Remarks on words that no machine understands: copied with their brackets, left out, or mistyped. */
import { nearest } from '../../labs';
import { containerName } from '../state/words';
import { swarmsOf } from '../state/swarms';
import { DOCKER_WORDS } from './docker-words';
import { withWord, type Rule, type Known, type Line, type Remark } from './line';

/** `<token>`, `{worker-token}`, `[SERVICE]`: not `{{.Name}}`, and not `<file` of a shell. */
const PLACE = /^(?:.*=)?(<[a-z][\w -]*>|\{[a-z][\w -]*\}|\[[a-z][\w -]*\])(?::\d+)?$/i;

export const onPlaceholder: Rule = (line, known) => {
  if (!line.words.includes('docker')) return undefined;
  const word = line.words.find((each) => PLACE.test(each));
  if (word === undefined) return undefined;
  const place = PLACE.exec(word)![1]!;
  if (line.group === 'swarm' && line.verb === 'join') return onToken(line, place, known);
  const example = exampleOf(place, line, known);
  const holds = `${place} holds the place of something of yours`;
  if (example === undefined) return { text: `${holds}: type that instead, without the brackets.` };
  return {
    text: `${holds}, ${example} for example:`,
    command: withWord(line, word, word.replace(place, example)),
  };
};

function onToken({ node, words }: Line, place: string, { screens }: Known): Remark {
  const leader = swarmsOf(screens).find((swarm) => swarm.leader !== undefined)?.leader;
  if (leader === undefined) {
    const other = Object.keys(screens).find((name) => name !== node) ?? node;
    return {
      text: `${place} holds the place of a token, which a swarm gives out. There is none yet:`,
      command: { node: other, text: 'docker swarm init --advertise-addr eth0' },
    };
  }
  const role = words.some((word) => /manager/i.test(word)) ? 'manager' : 'worker';
  const address = `${screens[leader]!.address}:2377`;
  return {
    text: `${place} holds the place of the token that ${leader} gives out. This is the whole line:`,
    command: { node, text: `docker swarm join --token {${role}-token} ${address}`, of: leader },
  };
}

function exampleOf(place: string, { node, group }: Line, { before }: Known): string | undefined {
  const asked = `${place} ${group}`.toLowerCase();
  if (asked.includes('service'))
    return Object.values(before).flatMap(({ cluster }) => cluster?.services ?? [])[0]?.Spec.Name;
  if (asked.includes('node')) return Object.keys(before).at(-1);
  if (asked.includes('image')) return 'nginx';
  return containerName(before[node]?.containers[0]?.Names[0]) || undefined;
}

/** Of those that are no programs of their own, nor words of a shell. */
const ALONE = new Set(['run', 'pull', 'push', 'images', 'rmi']);

export const withoutDocker: Rule = (line) => {
  const [first = '', second = ''] = line.words;
  const verbs = DOCKER_WORDS[first]?.split(' ');
  const isMeant = first === 'images' || (ALONE.has(first) && second !== '');
  if (!verbs?.includes(second) && !isMeant) return undefined;
  return {
    text: `\`${first}\` is no program, but a word of \`docker\`:`,
    command: withWord(line, first, `docker ${first}`),
  };
};

export const onCapital: Rule = (line) => {
  const [first = ''] = line.words;
  if (first === 'docker' || first.toLowerCase() !== 'docker') return undefined;
  return {
    text: 'Capitals count, and `docker` has none:',
    command: withWord(line, first, 'docker'),
  };
};

/** `[node1] ~ # `, and the `$ ` or `# ` of manuals; behind a `#` the shell reads nothing, and says nothing. */
const PROMPT = /^(?:\[\w+\] *~ *[#$] *|[#$] *(?=docker ))(\S.*)$/;

export const onPrompt: Rule = ({ node, text }) => {
  const command = PROMPT.exec(text)?.[1];
  if (command === undefined) return undefined;
  return {
    text: 'The sign at the beginning is the prompt: the terminal writes it, and you type what follows:',
    command: { node, text: command },
  };
};

export const onUnknownWord: Rule = (line, { lesson }) => {
  const { group, verb, words } = line;
  const known = DOCKER_WORDS[group]?.split(' ');
  if (!words.includes('docker') || verb === '' || !known || known.includes(verb)) return undefined;
  const [, head = '', flag] = /^(\w+)(--?\w.*)$/.exec(verb) ?? [];
  if (known.includes(head))
    return {
      text: `A blank is missing between ${head} and ${flag}:`,
      command: withWord(line, verb, `${head} ${flag}`),
    };
  // Of two that are as near, the step's own.
  const asked = lesson?.shown.flatMap((text) => text.split(' ')) ?? [];
  const likely = [...asked.filter((word) => known.includes(word)), ...known];
  const meant = nearest(verb.toLowerCase(), likely);
  if (meant === undefined) return undefined;
  const whole = `docker${group === '' ? '' : ` ${group}`}`;
  return {
    text: `\`${whole}\` has no ${verb}, but ${meant}:`,
    command: withWord(line, verb, meant),
  };
};
