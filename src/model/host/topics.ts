/**
 * The kinds of container settings that the picture can draw, and the commands that make one the subject.
 * Untranslated: the strings are commands and lab syntax.
 */
import type { DockerLine } from '../../api/index.ts';

export const TOPICS = [
  'variables',
  'user',
  'limits',
  'health',
  'restart',
  'secrets',
  'load',
] as const;
export type Topic = (typeof TOPICS)[number];

export type TopicCall = Pick<DockerLine, 'command' | 'flags' | 'args'>;

interface Signs {
  /** The flags that change the setting. */
  readonly flag: RegExp;
  /** The fields that a `--format` template reads it from. */
  readonly field: RegExp;
  /** The words of a command that looks at it from inside a container. */
  readonly word?: RegExp;
}

/** No command makes the load the subject. It appears by itself once requests wait or a CPU is short. */
const SIGNS: Readonly<Partial<Record<Topic, Signs>>> = {
  variables: { flag: /^env(-|$)/, field: /\.Env\b/, word: /^(env|printenv)$/ },
  user: {
    flag: /^(user|cap-add|cap-drop|privileged|read-only)$/,
    field: /\.(User|Cap\w+|Privileged)\b/,
    word: /^(id|whoami)$/,
  },
  limits: {
    flag: /^(memory|cpus|pids-limit|(limit|reserve)-\w+)$/,
    field: /\.(Memory|NanoCpus|PidsLimit|Resources)\b/,
  },
  health: { flag: /^(health-|no-healthcheck$)/, field: /\.Health/ },
  restart: { flag: /^restart$/, field: /\.Restart(Count|Policy)\b/ },
  secrets: { flag: /^secret(-|$)/, field: /\.Secrets\b/, word: /\/run\/secrets\b/ },
};

/** The flags of `docker exec` apply to its own process, and leave the container as it is. */
const SETS = /^(container (run|create|update)|service (create|update))$/;
const RUNS = /^container (run|exec)$/;

export function topicsOf(calls: readonly TopicCall[]): Topic[] {
  return TOPICS.filter((topic) => {
    if (!SIGNS[topic]) return false;
    const { flag, field, word } = SIGNS[topic];
    return calls.some(
      ({ command, flags, args }) =>
        flags.some(([name, value]) =>
          name === 'format' ? field.test(value) : SETS.test(command) && flag.test(name),
        ) ||
        (RUNS.test(command) && args.slice(1).some((arg) => word?.test(arg))),
    );
  });
}

/** The settings to draw, and the containers, tasks and services to draw them on. */
export interface Focus {
  readonly topics: readonly Topic[];
  readonly names: readonly string[];
}

/** `step` has the topics and the highlighted objects, as `KIND:NAME`, of a lab's step. */
export function focusOf(calls: readonly TopicCall[], step: Focus): Focus {
  const asked = [...step.topics, ...topicsOf(calls)];
  const topics = TOPICS.filter((topic) => asked.includes(topic));
  const named = calls.flatMap(({ command, flags, args }) => {
    if (/ (run|create)$/.test(command))
      return flags.flatMap(([name, value]) => (name === 'name' ? value : []));
    if (!/^(container|service) |^inspect$/.test(command)) return [];
    return command === 'container exec' ? args.slice(0, 1) : args;
  });
  const highlighted = step.names.flatMap(
    (object) => /^(?:container|service|task):(.+)/.exec(object)?.[1] ?? [],
  );
  return { topics, names: topics.length > 0 ? [...new Set([...named, ...highlighted])] : [] };
}

/** Whether one of the names refers to a container or task: its own, its service's, or the start of its ID. */
export const isNamedIn = (
  { names }: Focus,
  { id, name }: { readonly id: string; readonly name: string },
): boolean =>
  names.some(
    (each) =>
      each === name || name.startsWith(`${each}.`) || (each.length >= 4 && id.startsWith(each)),
  );
