/**
 * Generates a script that checks the requirements of a lab's commands. The script runs on one of the lab's
 * nodes and prints each missing item on its own line.
 * Untranslated: its strings run in a shell.
 */
import { plainImage } from '../../api/index.ts';
import { english, joinLines } from '../../lib/base/index.ts';
import {
  commandsOfScript,
  hereDocumentsOfScript,
  outputsOfScript,
  scriptsIn,
} from '../../linux/shell/syntax/script-commands.ts';
import { shellName, type Lab, type LabFile } from '../lab/lab.ts';
import { insideScript } from './needs-inside.ts';
import { leavesPrompt, promptAfter } from '../commands/prompts.ts';
import { isDockerLine, lessonWords } from '../commands/lesson-words.ts';
import {
  clonedBy,
  imagesMadeBy,
  installedBy,
  plannedCalls,
  startedBy,
  SYSTEM_MANAGERS,
  type PlannedCall,
} from '../commands/planned-calls.ts';
import { serviceImagesOf, stagesOf, type Source } from './needs-files.ts';

/** Shell builtins, and commands that labs provide themselves. */
const SHELL = new Set(
  (
    'alias bg break cd chaos continue declare docker echo eval exec exit export false fg history jobs kill let ' +
    'll local printf pwd read return set shift source test trap true type ulimit umask unset wait'
  ).split(' '),
);
const REPOSITORY = /^(https?|git):\/\/[\w./-]+$/;
const SITES = /\bhttps?:\/\/(?:[a-z][\w-]*\.)+(?!local\b|internal\b|test\b)[a-z]{2,}\b/g;
/** Each package manager's names, and the image in which to try it. */
const INSTALLERS = [
  [['npm'], 'node:alpine'],
  [['pip', 'pip3'], 'python:alpine'],
] as const;
const MANAGERS = [...SYSTEM_MANAGERS, ...INSTALLERS.flatMap(([names]) => names), 'gem', 'snap'];
/** Programs that are provided by a package with a different name. */
const BROUGHT = [
  ['ssh-keygen', 'openssh'],
  ['pip', 'python3-pip'],
  ['pip3', 'python3-pip'],
  ['node', 'nodejs'],
  ['npx', 'npm'],
  ['ab', 'apache2-utils'],
] as const;
/** Virtual time allowed for the script to pull the images that it inspects. */
export const NEEDS_US = 300_000_000;

/** Lines longer than this are skipped. They are data or minified code. */
const LINE_MAX = 1000;
const readable = (text: string): string =>
  text
    .split('\n')
    .filter((line) => line.length <= LINE_MAX)
    .join('\n');

/** The variable of `each`. */
const ITEM = '$x';
const LACKS = {
  program: english`the program ${ITEM}`,
  image: english`the image ${ITEM}`,
  contents: english`the contents of the image ${ITEM}`,
  repository: english`the repository ${ITEM} (unless the page can download it from GitHub)`,
  site: english`the site ${ITEM}`,
};

const each = (words: readonly string[], body: string) =>
  `for x in ${[...new Set(words)].join(' ')}; do ${body}; done`;

/** A lab's commands, the calls in them, and the files that it writes. */
function contentsOf(lab: Lab) {
  /** The lab's commands, keyed by the shell that they are typed in. */
  const commands = new Map<string, string[]>();
  const files: LabFile[] = [];
  const acts = [...lab.setup, ...lab.steps.flatMap(({ setup }) => setup)];
  const scripts = acts.flatMap((act) => (act.kind === 'script' ? act.text : []));
  for (const act of acts) if (act.kind === 'file') files.push(act.file);
  const setup = [...scripts, ...files.map((file) => file.text)].map(readable);
  for (const { parts, solution } of lab.steps) {
    for (const line of solution) {
      if (line.kind !== 'command' || line.typed === 'program') continue;
      const shell = shellName(line.command);
      if (!commands.has(shell)) commands.set(shell, []);
      commands.get(shell)!.push(line.command.text);
    }
    for (const part of parts) if (part.kind === 'file') files.push(part.file);
  }
  const texts = [...setup, ...[...commands.values()].flat().map(readable)];
  const calls = texts.flatMap(plannedCalls);
  // Commands write files too, from a here-document or a quoted word.
  const written = [
    ...texts.flatMap(hereDocumentsOfScript),
    ...calls.flatMap(({ words }) =>
      ['echo', 'printf'].includes(words[0] ?? '') ? words.slice(1) : [],
    ),
  ];
  const sources: Source[] = [
    ...written.map((text) => ({ text })),
    ...files.map(({ path, text }) => ({ path, text: readable(text) })),
  ];
  return { commands, setup, calls, sources };
}

/**
 * Builds the script that reports a lab's missing requirements, with quick checks first. It is meant to run in
 * a copy of the cluster.
 */
export function needsScript(lab: Lab): string {
  const { commands, setup, calls, sources } = contentsOf(lab);
  const stages = sources.flatMap(stagesOf);
  const built = stages.flatMap((stage) => stage.calls);
  const installed = new Set(calls.flatMap((call) => installedBy(call, MANAGERS)));
  const aliases = new Set(
    calls.flatMap(({ words }) =>
      words[0] === 'alias' ? words.map((word) => word.split('=')[0]) : [],
    ),
  );
  const paths = setup
    .flatMap(scriptsIn)
    .flatMap((text) => [...lessonWords(text), ...outputsOfScript(text)]);
  const comesAlong = (name: string) =>
    paths.some((path) => path.endsWith(`/bin/${name}`)) ||
    aliases.has(name) ||
    BROUGHT.some(([program, pack]) => program === name && installed.has(pack));
  const programs = [...commands.values()].flatMap(programsOf).filter((name) => !comesAlong(name));
  const images = imagesOf(calls, [
    ...stages.flatMap(({ image }) => image ?? []),
    ...sources.flatMap(serviceImagesOf),
  ]);
  const all = [...calls, ...built];
  const repositories = all
    .flatMap((call) => clonedBy(call)[0] ?? [])
    .filter((url) => REPOSITORY.test(url));
  const fetching = [...all.flatMap(fetchedBy), ...stages.flatMap(({ added }) => added)].filter(
    (word) => !repositories.includes(word),
  );
  return [
    each(
      programs.filter((name) => !installed.has(name)),
      `type $x >/dev/null 2>&1 || echo "${LACKS.program}"`,
    ),
    each(
      images,
      `docker manifest inspect $x >/dev/null 2>&1 && have="$have $x" || echo "${LACKS.image}"`,
    ),
    each(
      repositories,
      `to=$(mktemp -d); git clone -q $x $to 2>/dev/null || echo "${LACKS.repository}"; ` +
        'sed -n "s|^Not in this copy: |in $x: |p" $to/README.md 2>/dev/null',
    ),
    each(
      fetching.join('\n').match(SITES) ?? [],
      `curl -s -m 1 -o /dev/null $x || echo "${LACKS.site}"`,
    ),
    // Run each installed program and image, to find those that are only placeholders. A placeholder says so in
    // its output.
    each(
      programs.filter((name) => installed.has(name)),
      'apt-get install -y $x >/dev/null 2>&1; ' +
        `$x --version 2>&1 </dev/null | grep -qE "not found|does not know" && echo "${LACKS.program}"`,
    ),
    'for x in $have; do case $x in */*) (id=$(docker run -d $x 2>/dev/null); sleep 0.2',
    `  docker logs $id 2>&1 | grep -qE "^placeholder: running|does not know" && echo "${LACKS.contents}") & esac; done`,
    'wait',
    ...insideScript(calls, stages, sources),
    ...INSTALLERS.map(([names, image]) =>
      each(
        built
          .flatMap((call) => installedBy(call, names))
          .filter((word) => /^[a-z@][\w@/.=-]*$/i.test(word)),
        `docker run --rm -w /tmp ${image} ${names[0]} install $x >/dev/null 2>&1 || echo "${english`the ${names[0]} package ${ITEM}`}"`,
      ),
    ),
  ].join('\n');
}

/** The words of a call that may be addresses to download from. */
const fetchedBy = (call: PlannedCall): readonly string[] =>
  call.words.some((word) => word === 'curl' || word === 'wget') ? call.words : startedBy(call);

/** Returns the programs that one shell's commands run on the node itself, outside containers. */
function programsOf(texts: readonly string[]): string[] {
  let isInside = false;
  return texts.flatMap((text) => {
    const script = joinLines(readable(text));
    const commands = commandsOfScript(script);
    const starts = new Set(commands.map(({ line }) => line));
    const isOnNode = script.split('\n').map((line, i) => {
      // A line at an interpreter's prompt isn't shell syntax, so only its text can show where the prompt ends.
      const wasInside = isInside && !isDockerLine(line);
      if (wasInside) isInside = !leavesPrompt(line);
      else isInside = starts.has(i + 1) && promptAfter(readable(line)) !== undefined;
      return !wasInside;
    });
    return commands
      .filter(({ line }) => isOnNode[line - 1])
      .flatMap(({ words }) => words.find((word) => word !== 'sudo') ?? [])
      .filter((name) => /^[a-z][\w.-]*$/.test(name) && !SHELL.has(name));
  });
}

/** Returns the images that a lab's commands and files pull from a registry. */
function imagesOf(calls: readonly PlannedCall[], inFiles: readonly string[]): string[] {
  const pulled = calls.flatMap(({ docker }) =>
    docker?.command === 'image pull' ? docker.args : [],
  );
  const made = new Set(calls.flatMap(imagesMadeBy).map(plainImage));
  return [...pulled, ...calls.flatMap((call) => startedBy(call)[0] ?? []), ...inFiles]
    .map(plainImage)
    .filter(
      (image) =>
        !made.has(image) &&
        /^\w[\w./:@-]*$/.test(image) &&
        !/^localhost|^127\.|^node\d+:\d+\/|^scratch$/.test(image),
    );
}
