/**
 * A lab's requirements inside its containers: compilers, and programs that are only placeholders in their
 * images.
 * Untranslated: its strings run in a shell.
 */
import { plainImage } from '../../api';
import { english } from '../../lib/base';
import { startedPrograms } from '../commands/started-image';

/**
 * Patterns for lab commands and files that fail in the simulator with any image, each with the missing
 * feature that it needs.
 */
const KNOWN = [
  [
    /^(RUN|CMD|ENTRYPOINT) .*\b(mvnw?|gradlew?|javac|java)"?[ ,]/m,
    english`a Java compiler and runtime`,
  ],
  [/^(RUN|CMD|ENTRYPOINT) .*\bdotnet"?[ ,]/m, english`a .NET compiler and runtime`],
  [/^RUN (.*&& *)?cargo (build|install|run)\b/m, english`a Rust compiler`],
  [/^RUN (.*&& *)?(gcc|g\+\+|clang) /m, english`a C compiler`],
  [/--(replicaof|slaveof)\b/, english`Redis replication`],
] as const;
/** Maximum number of programs to probe for, since each probe has to start a container. */
const TRIED_MAX = 40;
const PLAIN = /^[a-z][\w.+-]*$/i;

/**
 * Returns shell script lines that print which programs the lab needs but its images lack. The enclosing script
 * must first set `$have` to the list of available images.
 */
export function insideScript(text: string): string[] {
  const pairs = [...startedPrograms(text), ...builtPrograms(text)]
    .filter(([image, program]) => /^\w[\w./:@-]*$/.test(image) && PLAIN.test(program))
    .map(([image, program]) => `${plainImage(image)},${program}`);
  return [
    ...KNOWN.filter(([pattern]) => pattern.test(text)).map(([, what]) => `echo "${what}"`),
    `for x in ${[...new Set(pairs)].slice(0, TRIED_MAX).join(' ')}; do image=\${x%,*} x=\${x#*,}`,
    '  case "$have " in *" $image "*) id=$(docker run -d --entrypoint $x $image --version 2>/dev/null) && sleep 0.2 &&',
    `    docker logs $id 2>&1 | grep -q "does not know" && echo "${english`the program ${'$x'} in the image ${'$image'}`}"; esac`,
    'done',
  ];
}

/** The programs that Dockerfiles run, each with its base image. */
function builtPrograms(text: string): (readonly [string, string])[] {
  let image = '';
  return text.split('\n').flatMap((line) => {
    image = /^FROM +(?:--\S+ +)?(\S+)/.exec(line)?.[1] ?? image;
    const run = /^(?:RUN|CMD|ENTRYPOINT) +(?:\[ *")?(.*)/.exec(line)?.[1];
    const programs = run?.split(/&&|[;|]/).map((part) => part.trim().split(/[ "]/)[0]!) ?? [];
    return programs.map((program) => [image, program] as const);
  });
}
