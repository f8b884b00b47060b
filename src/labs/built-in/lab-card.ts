/**
 * A lab's card: the text, search terms and thumbnail data that the build extracts for the catalog.
 * Untranslated: its strings are lab syntax.
 */
import { joinLines } from '../../lib/base/index.ts';
import { chaosCallsIn, dockerCallsIn, lessonCommands } from '../commands/lesson-words.ts';
import {
  isChallenge,
  isIncident,
  isPractice,
  solutionOf,
  type Lab,
  type PictureBox,
} from '../lab/lab.ts';

export interface LabCard {
  readonly id: string;
  readonly title: string;
  readonly kind: 'lesson' | 'challenge' | 'project' | 'review' | 'practice';
  readonly path: string;
  /** The lab's number in a course whose files carry over. */
  readonly chapter?: number;
  readonly minutes: number;
  readonly summary: string;
  readonly keywords: readonly string[];
  /** IDs of the labs to take first. */
  readonly requires: readonly string[];
  /** The commands of the lab and its solution, each with its flags: "docker run -d --name". */
  readonly commands: readonly string[];
  readonly sketch: LabSketch;
  readonly stepIds: readonly string[];
}

/** The actions that a lab's thumbnail can depict. */
type Action = 'build' | 'push' | 'update' | 'partition';

/** The contents of a lab's thumbnail. */
export interface LabSketch {
  /** The lab's main view, one of `VIEW_NAMES`. */
  readonly view: string;
  readonly nodes: number;
  /** The kinds of object that the steps highlight, with the number of different objects of each kind. */
  readonly objects: Readonly<Partial<Record<string, number>>>;
  /** The number of nodes that the lab crashes or freezes. */
  readonly crashes: number;
  readonly actions: readonly Action[];
  /** For a challenge: the diagram of the goal. */
  readonly picture?: readonly (readonly PictureBox[])[];
}

function kindOf(id: string, path: string): LabCard['kind'] {
  if (isPractice({ path })) return 'practice';
  if (isChallenge({ path })) return 'challenge';
  return (['project', 'review'] as const).find((word) => id.endsWith(`-${word}`)) ?? 'lesson';
}

export function cardOf(lab: Lab): LabCard {
  const { id, title, minutes, summary = '', keywords = [], requires = [] } = lab;
  const path = lab.path?.toLowerCase() ?? 'more';
  const kind = kindOf(id, path);
  const parts = lab.steps.flatMap((step) => step.parts);
  const lines = [
    ...parts.flatMap((part) => (part.kind === 'command' ? part.command.text : [])),
    // Don't make an incident's solution searchable, because a search result would give away the fix.
    ...(isIncident(lab) ? [] : solutionOf(lab)).flatMap((line) => {
      if (line.kind === 'chaos') return `chaos ${line.line}`;
      return line.kind === 'command' ? line.command.text : [];
    }),
  ];
  const instructions = parts.flatMap((part) =>
    part.kind === 'file' && /dockerfile/i.test(part.file.path)
      ? (part.file.text.match(/^[A-Z]{3,}\b/gm) ?? [])
      : [],
  );
  const goal = kind === 'challenge' && parts.findLast((part) => part.kind === 'picture');
  return {
    id,
    title,
    kind,
    path,
    ...(lab.chapter && { chapter: lab.chapter }),
    minutes,
    summary,
    keywords,
    requires,
    commands: [...commandsIn(lines), ...new Set(instructions)],
    stepIds: lab.steps.map((step) => step.id),
    sketch: { ...sketchOf(lab, lines), ...(goal && { picture: goal.rows }) },
  };
}

/** The `docker` commands that have subcommands. */
const GROUP =
  /^(builder|buildx|compose|config|container|context|image|network|node|secret|service|stack|swarm|system|volume)$/;

/** A command's name without its arguments, such as `curl`, `docker run` or `docker service create`. */
function nameOf(words: readonly string[]): string {
  const [program, second = ''] = words;
  const length =
    program === 'docker' && GROUP.test(second)
      ? 3
      : program === 'docker' || program === 'chaos'
        ? 2
        : 1;
  return words
    .slice(0, length)
    .filter((word) => /^[a-z][\w-]*$/.test(word))
    .join(' ');
}

/** Lists each distinct command in these shell lines, with all the flags used with it but no arguments. */
export function commandsIn(lines: readonly string[]): string[] {
  const flags = new Map<string, readonly string[]>();
  for (const words of lines.flatMap(lessonCommands)) {
    const name = nameOf(words);
    if (name === '') continue;
    const own = words.flatMap((word) => /^--?[a-z][\w-]*/i.exec(word)?.[0] ?? []);
    flags.set(name, [...new Set([...(flags.get(name) ?? []), ...own])]);
  }
  return [...flags].map(([name, own]) => [name, ...own].join(' '));
}

/**
 * Weight of an Overview step when choosing a lab's main view. Most labs show the Overview at some point, so
 * steps in other views count for more.
 */
const OVERVIEW_WEIGHT = 0.6;
const OVERVIEWS = ['Overview', 'Services', 'Request', 'Compose'];

function sketchOf({ steps, setup, nodes, view: first }: Lab, lines: readonly string[]): LabSketch {
  const views = steps.map(({ show }) => show?.view ?? first ?? 'Overview');
  const weightOf = (view: string) =>
    OVERVIEWS.includes(view)
      ? OVERVIEW_WEIGHT * views.filter((each) => OVERVIEWS.includes(each)).length
      : views.filter((each) => each === view).length;
  const objects: Record<string, number> = {};
  for (const object of new Set(steps.flatMap(({ show }) => show?.highlight ?? []))) {
    const kind = object.split(':')[0]!;
    objects[kind] = (objects[kind] ?? 0) + 1;
  }
  const faults = [...setup, ...steps.flatMap((step) => step.setup)].flatMap((act) =>
    act.kind === 'chaos' ? `chaos ${act.line}` : [],
  );
  const chaos = [...lines, ...faults].map(joinLines).flatMap(chaosCallsIn);
  const calls = lines.flatMap(dockerCallsIn);
  const stopped = chaos.filter(([verb]) => verb === 'crash' || verb === 'freeze');
  const performs: Record<Action, boolean> = {
    build: calls.some(({ name }) => name === 'image build' || name === 'buildx build'),
    push: calls.some(({ name }) => name === 'image push'),
    update: calls.some(
      ({ name, args }) =>
        name === 'service update' && args.some((arg) => arg.startsWith('--image')),
    ),
    partition: chaos.some(([verb]) => verb === 'partition' || verb === 'cut'),
  };
  return {
    view: views.toSorted((a, b) => weightOf(b) - weightOf(a))[0]!,
    nodes,
    objects,
    crashes: new Set(stopped.map(([, node]) => node)).size,
    actions: (Object.keys(performs) as Action[]).filter((action) => performs[action]),
  };
}
