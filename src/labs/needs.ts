/** What a lab's commands need, as a script for one of its machines that prints what is not there, a line each. */
import type { Lab, LabFile } from './lab';
import { startedImages } from './started-image';

/** Words of the shell, and what labs themselves bring along. */
const SHELL = new Set(
  (
    'alias bg break case cd chaos continue declare do docker done echo elif else esac eval exec exit export ' +
    'false fg fi for function history if in jobs kill let local printf pwd read return set shift source sudo ' +
    'test then time trap true type ulimit umask unset until wait while [ [[ { } ! .'
  ).split(' '),
);
/** From there on a terminal is a container's or an interpreter's, until `LEAVES`. */
const ENTERS = /^\s*(docker .*\s(-it|-ti|--interactive)\s.*[ /](a?sh|bash)|python3?|node)\s*$/;
const LEAVES = /^\s*(exit\b|docker )/;
const CLONES = /\bgit clone\s+(?:-\S+\s+)*((?:https?|git):\/\/[\w./-]+)/g;
const SITES = /\bhttps?:\/\/(?:[a-z][\w-]*\.)+(?!local\b|internal\b|test\b)[a-z]{2,}\b/g;
/** Packages that a Dockerfile's line names are tried in such an image. */
const INSTALLERS = [
  ['npm', /^RUN .*?\bnpm (?:i|install) ([^&|;\n]*)/gm, 'node:alpine'],
  ['pip', /^RUN .*?\bpip3? install (?!.*-r )([^&|;\n]*)/gm, 'python:alpine'],
] as const;
/** Virtual time in which the script can pull the images that it looks into. */
export const NEEDS_US = 300_000_000;

const each = (words: readonly string[], body: string) =>
  `for x in ${[...new Set(words)].join(' ')}; do ${body}; done`;

/** To be run in a copy of the machines. What is found quickly comes first. */
export function needsScript(lab: Lab): string {
  const commands: string[] = [];
  const files: LabFile[] = [];
  const acts = [...lab.setup, ...lab.steps.flatMap(({ setup }) => setup)];
  const setup = acts
    .map((act) => (act.kind === 'script' ? act.text : act.kind === 'file' ? act.file.text : ''))
    .join('\n');
  for (const { parts, solution } of lab.steps) {
    for (const line of solution)
      if (line.kind === 'command' && line.typed !== 'program') commands.push(line.command.text);
    for (const part of parts) if (part.kind === 'file') files.push(part.file);
  }
  const text = commands.join('\n');
  const all = `${setup}\n${text}`;
  const installed = new Set((all.match(/\b(install|apk add)\b.*/g) ?? []).join(' ').split(/\s+/));
  const comesAlong = (name: string) =>
    setup.includes(`/bin/${name}`) || (name === 'ssh-keygen' && /\bopenssh\b/.test(text));
  const programs = programsOf(text).filter((name) => !comesAlong(name));
  const images = imagesOf(text, all, files);
  const withFiles = [text, ...files.map((file) => file.text)].join('\n');
  const repositories = [...all.matchAll(CLONES)].map(([, url]) => url!);
  const fetching = all.replace(CLONES, '').match(/^.*\b(curl|wget|ADD|docker .*run)\b.*$/gm) ?? [];
  return [
    each(
      programs.filter((name) => !installed.has(name)),
      'type $x >/dev/null 2>&1 || echo "the program $x"',
    ),
    each(
      images,
      'docker manifest inspect $x >/dev/null 2>&1 && have="$have $x" || echo "the image $x"',
    ),
    each(
      repositories,
      'to=$(mktemp -d); git clone -q $x $to 2>/dev/null || echo "the repository $x"; ' +
        'sed -n "s|^Not in this copy: |in $x: |p" $to/README.md 2>/dev/null',
    ),
    each(
      fetching.join('\n').match(SITES) ?? [],
      'curl -s -m 1 -o /dev/null $x || echo "the site $x"',
    ),
    // Packages and images may be there by their names alone, and then say so.
    each(
      programs.filter((name) => installed.has(name)),
      'apt-get install -y $x >/dev/null 2>&1; ' +
        '$x --version 2>&1 </dev/null | grep -qE "not found|does not know" && echo "the program $x"',
    ),
    'for x in $have; do case $x in */*) (id=$(docker run -d $x 2>/dev/null); sleep 0.2',
    '  docker logs $id 2>&1 | grep -q "nothing is in it" && echo "what is in the image $x") & esac; done',
    'wait',
    ...INSTALLERS.map(([tool, line, image]) =>
      each(
        packagesOf(withFiles, line),
        `docker run --rm -w /tmp ${image} ${tool} install $x >/dev/null 2>&1 || echo "the package $x of ${tool}"`,
      ),
    ),
  ].join('\n');
}

const packagesOf = (text: string, line: RegExp): string[] =>
  [...text.matchAll(line)]
    .flatMap(([, words]) => words!.split(/\s+/))
    .filter((word) => /^[a-z@][\w@/.=-]*$/i.test(word));

/** First words of the machine's own commands; texts of heredocs are none. */
function programsOf(text: string): string[] {
  let isInside = false;
  const own = text
    .replace(/<<-?\s*['"]?(\w+)['"]?[^\n]*\n[^]*?\n\s*\1(?=\n|$)/g, '')
    .replace(/"[^"]*"|'[^']*'|\\\n/g, ' ')
    .split('\n')
    .filter((line) => {
      const wasInside = isInside && !LEAVES.test(line);
      isInside = wasInside || ENTERS.test(line);
      return !wasInside;
    });
  return own
    .flatMap((line) => line.split(/\|\|?|&&|;/))
    .flatMap((part) => {
      const words = part
        .trim()
        .split(/\s+/)
        .filter((word) => !/^(\w+=.*|sudo|time)$/.test(word));
      const first = words[0] ?? '';
      return /^[a-z][\w.-]*$/.test(first) && !SHELL.has(first) ? [first] : [];
    });
}

/** Those that come from a registry. `all` has the setup too, which may make some. */
function imagesOf(text: string, all: string, files: readonly LabFile[]): string[] {
  const pulled = [...text.matchAll(/\bdocker\s+(?:image\s+)?pull\s+(?:-\S+\s+)*(\S+)/g)];
  const made = new Set([
    ...(all.match(/(?<=\bbuild\b.*\s(?:-t|--tag)[ =])\S+/g) ?? []),
    ...(all.match(/(?<=\bdocker (?:\w+ )?(?:tag|commit) .* )\S+(?= *$)/gm) ?? []),
  ]);
  // Commands write files too.
  const written = text.match(/(?<=^(?:FROM|\s+image:) +)[^\s"']+/gm) ?? [];
  const named = [...pulled.map(([, image]) => image!), ...startedImages(text), ...written];
  return [...named, ...files.flatMap(imagesOfFile)].filter(
    (image) =>
      !made.has(image) &&
      /^\w[\w./:@-]*$/.test(image) &&
      !/^localhost|^127\.|^scratch$/.test(image),
  );
}

function imagesOfFile({ path, text }: LabFile): string[] {
  const isYaml = /\.ya?ml$/.test(path);
  if (!isYaml && !/Dockerfile|Containerfile/i.test(path)) return [];
  const pattern = isYaml ? /^\s*image:\s*["']?([^\s"'$]+)/gm : /^FROM\s+(?:--\S+\s+)?(\S+)/gm;
  const stages = new Set(text.match(/(?<=\sas\s+)\S+/gi));
  const found = [...text.matchAll(pattern)].map(([, image]) => image!);
  return found.filter((image) => !stages.has(image));
}
