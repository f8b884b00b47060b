/**
 * A lab's card: the text, search terms and thumbnail data that the build extracts for the catalog.
 * Untranslated: its strings are lab syntax.
 */
import {
  isChallenge,
  isIncident,
  isPractice,
  solutionOf,
  type Lab,
  type PictureBox,
} from '../lab/lab';

export interface LabCard {
  readonly id: string;
  readonly title: string;
  readonly kind: 'lesson' | 'challenge' | 'project' | 'review' | 'practice';
  readonly path: string;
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

/** The actions that a lab's thumbnail can depict, and the commands that perform them. */
const ACTIONS = {
  build: /docker build/,
  push: /docker push/,
  update: /service update.*--image/,
  partition: /chaos (partition|cut)/,
};
type Action = keyof typeof ACTIONS;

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
    minutes,
    summary,
    keywords,
    requires,
    commands: [...commandsIn(lines), ...new Set(instructions)],
    stepIds: lab.steps.map((step) => step.id),
    sketch: { ...sketchOf(lab, lines), ...(goal && { picture: goal.rows }) },
  };
}

/** Matches a command's name without its arguments, such as `curl`, `docker run` or `docker service create`. */
const COMMAND_NAME =
  /^(?:docker (?:(?:builder|buildx|compose|config|container|context|image|network|node|secret|service|stack|swarm|system|volume) )?|chaos )?[a-z][\w-]*(?= |$)/;

/** Lists each distinct command in these shell lines, with all the flags used with it but no arguments. */
export function commandsIn(lines: readonly string[]): string[] {
  const flags = new Map<string, readonly string[]>();
  const commands = lines.flatMap((line) =>
    line
      .replace(/<<[^]*|'[^']*'|"[^"]*"|\\\n/g, ' ')
      .split(/[\n;|&()]/)
      .map((command) => command.trim().replace(/\s+/g, ' ')),
  );
  for (const command of commands) {
    const [name] = COMMAND_NAME.exec(command) ?? [];
    if (name === undefined) continue;
    const own = command.match(/(?<= )--?[a-z][\w-]*/gi) ?? [];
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
  const script = [...lines, ...faults].join('\n').replaceAll('\\\n', '');
  return {
    view: views.toSorted((a, b) => weightOf(b) - weightOf(a))[0]!,
    nodes,
    objects,
    crashes: new Set(script.match(/(?<=chaos (?:crash|freeze) )\S+/g)).size,
    actions: (Object.keys(ACTIONS) as Action[]).filter((action) => ACTIONS[action].test(script)),
  };
}
