/**
 * Generates a script that checks the requirements of a lab's commands. The script runs on one of the lab's
 * nodes and prints each missing item on its own line.
 * Untranslated: its strings run in a shell.
 */
import { plainImage } from '../../api';
import { english, joinLines } from '../../lib/base';
import { commandsOfScript } from '../../linux/shell/syntax/script-commands';
import { shellName, type Lab, type LabFile } from '../lab/lab';
import { insideScript } from './needs-inside';
import { leavesPrompt, promptAfter } from '../commands/prompts';
import { startedImages } from '../commands/started-image';

/** Shell builtins, and commands that labs provide themselves. */
const SHELL = new Set(
  (
    'alias bg break cd chaos continue declare docker echo eval exec exit export false fg history jobs kill let ' +
    'll local printf pwd read return set shift source test trap true type ulimit umask unset wait'
  ).split(' '),
);
const CLONES = /\bgit clone\s+(?:-\S+\s+)*((?:https?|git):\/\/[\w./-]+)/g;
const SITES = /\bhttps?:\/\/(?:[a-z][\w-]*\.)+(?!local\b|internal\b|test\b)[a-z]{2,}\b/g;
/**
 * For each package manager: a pattern for the packages that a Dockerfile line installs, and the image in
 * which to test installing them.
 */
const INSTALLERS = [
  ['npm', /^RUN .*?\bnpm (?:i|install) ([^&|;\n]*)/gm, 'node:alpine'],
  ['pip', /^RUN .*?\bpip3? install (?!.*-r )([^&|;\n]*)/gm, 'python:alpine'],
] as const;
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

/**
 * Lines longer than this are skipped. They are data or minified code, and the regular expressions would be
 * slow on them.
 */
const LINE_MAX = 1000;
const readable = (texts: readonly string[]): string =>
  texts
    .flatMap((text) => text.split('\n'))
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

/**
 * Builds the script that reports a lab's missing requirements, with quick checks first. It is meant to run in
 * a copy of the cluster.
 */
export function needsScript(lab: Lab): string {
  /** The lab's commands, keyed by the shell that they are typed in. */
  const commands = new Map<string, string[]>();
  const files: LabFile[] = [];
  const acts = [...lab.setup, ...lab.steps.flatMap(({ setup }) => setup)];
  const scripts = acts.flatMap((act) => (act.kind === 'script' ? act.text : []));
  for (const act of acts) if (act.kind === 'file') files.push(act.file);
  const setup = readable([...scripts, ...files.map((file) => file.text)]);
  for (const { parts, solution } of lab.steps) {
    for (const line of solution) {
      if (line.kind !== 'command' || line.typed === 'program') continue;
      const shell = shellName(line.command);
      if (!commands.has(shell)) commands.set(shell, []);
      commands.get(shell)!.push(line.command.text);
    }
    for (const part of parts) if (part.kind === 'file') files.push(part.file);
  }
  const text = readable([...commands.values()].flat());
  const all = `${setup}\n${text}`;
  const installed = new Set((all.match(/\b(install|apk add)\b.*/g) ?? []).join(' ').split(/\s+/));
  const comesAlong = (name: string) =>
    setup.includes(`/bin/${name}`) ||
    all.includes(`alias ${name}=`) ||
    BROUGHT.some(([program, pack]) => program === name && installed.has(pack));
  const programs = [...commands.values()].flatMap(programsOf).filter((name) => !comesAlong(name));
  const images = imagesOf(readable([...scripts, text]), files);
  const withFiles = readable([text, ...files.map((file) => file.text)]);
  const repositories = [...all.matchAll(CLONES)].map(([, url]) => url!);
  const fetching = all.replace(CLONES, '').match(/^.*\b(curl|wget|ADD|docker .*run)\b.*$/gm) ?? [];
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
    ...insideScript(withFiles),
    ...INSTALLERS.map(([tool, line, image]) =>
      each(
        packagesOf(withFiles, line),
        `docker run --rm -w /tmp ${image} ${tool} install $x >/dev/null 2>&1 || echo "${english`the ${tool} package ${ITEM}`}"`,
      ),
    ),
  ].join('\n');
}

const packagesOf = (text: string, line: RegExp): string[] =>
  [...text.matchAll(line)]
    .flatMap(([, words]) => words!.split(/\s+/))
    .filter((word) => /^[a-z@][\w@/.=-]*$/i.test(word));

/** Returns the programs that one shell's commands run on the node itself, outside containers. */
function programsOf(texts: readonly string[]): string[] {
  let isInside = false;
  return texts.flatMap((text) => {
    const script = joinLines(readable([text]));
    const commands = commandsOfScript(script);
    const starts = new Set(commands.map(({ line }) => line));
    const isOnNode = script.split('\n').map((line, i) => {
      // A line at an interpreter's prompt isn't shell syntax, so only its text can show where the prompt ends.
      const wasInside = isInside && !/^\s*docker(-compose)? /.test(line);
      if (wasInside) isInside = !leavesPrompt(line);
      else isInside = starts.has(i + 1) && promptAfter(readable([line])) !== undefined;
      return !wasInside;
    });
    return commands
      .filter(({ line }) => isOnNode[line - 1])
      .flatMap(({ words }) => words.find((word) => word !== 'sudo') ?? [])
      .filter((name) => /^[a-z][\w.-]*$/.test(name) && !SHELL.has(name));
  });
}

/** Returns the images that a lab's commands and files pull from a registry. */
function imagesOf(text: string, files: readonly LabFile[]): string[] {
  const pulled = [...text.matchAll(/\bdocker\s+(?:image\s+)?pull\s+(?:-\S+\s+)*(\S+)/g)];
  const made = new Set(
    [
      ...[...text.matchAll(/^FROM +\S+ +as +(\S+)/gim)].map(([, stage]) => stage!),
      ...(text.match(/(?<=\bbuild\b.*\s(?:-t|--tag)[ =])\S+/g) ?? []),
      ...(text.match(/(?<=\bdocker (?:\w+ )?(?:tag|commit) .* )\S+(?= *$)/gm) ?? []),
    ].map(plainImage),
  );
  // Commands can write Dockerfiles and Compose files too, so look for `FROM` and `image:` lines in them.
  const written = text.match(/(?<=^(?:FROM| +image:) +)[^\s"']+/gm) ?? [];
  const named = [...pulled.map(([, image]) => image!), ...startedImages(text), ...written];
  const images = [...named, ...files.flatMap(imagesOfFile)];
  return images
    .map(plainImage)
    .filter(
      (image) =>
        !made.has(image) &&
        /^\w[\w./:@-]*$/.test(image) &&
        !/^localhost|^127\.|^node\d+:\d+\/|^scratch$/.test(image),
    );
}

function imagesOfFile({ path, text }: LabFile): string[] {
  const isYaml = /\.ya?ml$/.test(path);
  if (!isYaml && !/Dockerfile|Containerfile/i.test(path)) return [];
  const pattern = isYaml ? /^ *image: *["']?([^\s"'$]+)/gm : /^FROM\s+(?:--\S+\s+)?(\S+)/gm;
  const stages = new Set(text.match(/(?<=\sas\s+)\S+/gi));
  // Skip Compose services that have a `build` key: their `image` names the result of the build and isn't
  // pulled.
  const pulled = isYaml
    ? text.split(/^ {2}(?=\S)/m).filter((own) => !/^ +build:/m.test(own))
    : [text];
  const found = [...pulled.join('\n').matchAll(pattern)].map(([, image]) => image!);
  return found.filter((image) => !stages.has(image));
}
