/** The screen that a lab asks for, with defaults for whatever the lab leaves out. */
import { taggedImage } from '../../../api/index.ts';
import {
  FORMER_VIEW_NAMES,
  VIEW_NAMES,
  type Check,
  type Lab,
  type LabShow,
  type LabStep,
} from '../../../labs/index.ts';
import { dockerCallsIn } from '../../../labs/commands/lesson-words.ts';
import { topicsOf, type Topic, type TopicCall } from '../../../model/host/topics.ts';

export interface StepScreen {
  /** Undefined keeps the current view. */
  readonly view: string | undefined;
  readonly split: LabShow['split'];
  readonly inside: string | undefined;
  readonly highlight: readonly string[];
}

/** More highlights than this no longer draw the eye. */
const MAX_HIGHLIGHTS = 3;
const BOLD_VIEW = new RegExp(
  `(?:\\*\\*|__)(${[...VIEW_NAMES, ...FORMER_VIEW_NAMES].join('|')})(?:\\*\\*|__)`,
  'g',
);

/** The view that best shows the effect of `docker` commands, given by full name or noun. The first match wins. */
// untranslated: commands, and the views' names in lab syntax
const COMMAND_VIEWS: readonly (readonly [commands: readonly string[], view: string])[] = [
  [['image build', 'buildx build'], 'Build'],
  [['image history', 'container diff', 'container commit'], 'Layers'],
  [['container top', 'container stats'], 'Processes'],
  [['compose'], 'Compose'],
  [['container run', 'container start', 'container stop', 'container rm'], 'Overview'],
  [['service', 'stack', 'swarm', 'network', 'volume'], 'Overview'],
];
// untranslated: commands
const CREATORS = new Set(['container run', 'container create', 'service create']);

const OBJECT_NOUNS = new Set(['container', 'service', 'network', 'volume', 'project', 'node']);

const commandsOf = ({ parts }: LabStep) =>
  parts.flatMap((part) => (part.kind === 'command' ? part.command.text : []));

const dockerCallsOf = (step: LabStep) => commandsOf(step).flatMap(dockerCallsIn);

export const proseOf = ({ parts }: LabStep) =>
  parts.flatMap((part) => ('markdown' in part ? part.markdown : [])).join('\n');

export const viewsNamedIn = (text: string) =>
  [...text.matchAll(BOLD_VIEW)].map(([, name]) => name!);

export function stepScreen(lab: Lab, step: LabStep): StepScreen {
  const { view = defaultView(lab, step), split, inside, highlight = [] } = step.show ?? {};
  return {
    view,
    split,
    inside,
    highlight: highlight.length > 0 ? highlight : defaultHighlight(step),
  };
}

function defaultView(lab: Lab, step: LabStep): string | undefined {
  // untranslated: lab syntax
  if (step.show?.inside !== undefined) return 'Overview';
  const [named] = viewsNamedIn(proseOf(step));
  // A lab with a `view` setting stays in that view until its text names another.
  if (lab.view !== undefined) return step === lab.steps[0] ? lab.view : named;
  const called = new Set(dockerCallsOf(step).flatMap(({ noun, name }) => [noun, name]));
  const view = COMMAND_VIEWS.find(([names]) => names.some((name) => called.has(name)))?.[1];
  // Beside the editor, the Compose panel would take the picture's place.
  // untranslated: lab syntax
  return named ?? (step.show?.edit && view === 'Compose' ? 'Overview' : view);
}

/** The object that a check is about. A statement's kind is an example, which starts with its subject. */
// untranslated: lab syntax
function subjectOf({ statement, survival }: Check): string | undefined {
  if (survival) return survival.scope === 'service' ? `service:${survival.name}` : undefined;
  if (!statement) return undefined;
  const { kind } = statement;
  const [first = '', second] = statement.values;
  const [noun = '', verb] = kind.split(' ');
  if (kind === 'container c1 healthy') return `container:${second}`;
  if (kind === 'node1 runs 2 containers of redis')
    return second === 'has' ? `node:${first}` : undefined;
  if (kind.includes(' running task of ')) return `service:${first}`;
  if (noun === 'secret') return `${first}:${second}`;
  if (noun === 'image') return `image:${taggedImage(first)}`;
  if (OBJECT_NOUNS.has(noun)) return `${noun}:${first}`;
  return noun.startsWith('node') && (verb === 'is' || verb === 'has') ? `node:${first}` : undefined;
}

// untranslated: lab syntax
function isAboutHealth({ statement, proviso }: Check): boolean {
  if (proviso && isAboutHealth(proviso)) return true;
  const state =
    (statement?.kind === 'container web is running on node1' && statement.values[1]) ||
    (statement?.kind === 'container c1 healthy' && statement.values[2]?.toLowerCase());
  return state === 'healthy' || state === 'unhealthy';
}

function defaultHighlight(step: LabStep): string[] {
  const checked = step.checks.flatMap((check) => subjectOf(check) ?? []);
  const created = dockerCallsOf(step).flatMap(({ noun, name, args }) => {
    const words = args.flatMap((arg) => (arg.startsWith('--name=') ? arg.split('=') : arg));
    const given = words.find((_, i) => words[i - 1] === '--name') ?? '';
    // A name with a variable is known only when the command runs.
    return CREATORS.has(name) && /^[\w.-]+$/.test(given) ? `${noun}:${given}` : [];
  });
  return [...new Set([...checked, ...created])].slice(0, MAX_HIGHLIGHTS);
}

export const typedIn = (step: LabStep) => [
  ...commandsOf(step),
  ...step.solution.flatMap((line) =>
    line.kind === 'chaos' ? `chaos ${line.line}` : line.kind === 'command' ? line.command.text : [],
  ),
];

// untranslated: flags
const LONG_FLAGS: Readonly<Record<string, string>> = {
  e: 'env',
  u: 'user',
  m: 'memory',
  f: 'format',
};
/** The common flags that take no value. */
const SWITCH = /^-[ditqP]+$|^--(rm|detach|init|interactive|tty|quiet|privileged|read-only|no-.*)$/;

/** A call's flags and arguments, as far as they can be told apart without the client's parser. */
export function topicCall(command: string, words: readonly string[]): TopicCall {
  const flags: [string, string][] = [];
  const args: string[] = [];
  // After the image or the container, the words belong to another program.
  const takesProgram = / (run|create|exec)$/.test(command);
  for (const rest = [...words]; rest.length > 0;) {
    const word = rest.shift()!;
    const [, name, value] = /^--?([\w-]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined || (takesProgram && args.length > 0)) args.push(word);
    else
      flags.push([LONG_FLAGS[name] ?? name, value ?? ((!SWITCH.test(word) && rest.shift()) || '')]);
  }
  return { command, flags, args };
}

/** The container settings that a step is about: those that its commands, solution and goals set or read. */
export function stepTopics(lab: Lab, step: LabStep): readonly Topic[] {
  if (step.show?.settings) return step.show.settings;
  const scripts = step.checks.flatMap(({ script }) => script?.text ?? []);
  const calls = [...typedIn(step), ...scripts].flatMap(dockerCallsIn);
  const topics = topicsOf(calls.map(({ name, args }) => topicCall(name, args)));
  if (step.checks.some(isAboutHealth)) topics.push('health');
  if (stepScreen(lab, step).highlight.some((object) => object.startsWith('secret:')))
    topics.push('secrets');
  return topics;
}
