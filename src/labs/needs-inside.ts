/** What a lab needs within its containers: programs that their images have by name alone, and compilers. */
import { startedPrograms } from './started-image';

/** Seen in a lab's commands and files, and known to fail whatever the image. */
const KNOWN = [
  [/^(RUN|CMD|ENTRYPOINT) .*\b(mvnw?|gradlew?|javac|java)"?[ ,]/m, 'a Java that compiles and runs'],
  [/^(RUN|CMD|ENTRYPOINT) .*\bdotnet"?[ ,]/m, 'a .NET that compiles and runs'],
  [/^RUN (.*&& *)?cargo (build|install|run)\b/m, 'a Rust that compiles'],
  [/^RUN (.*&& *)?(gcc|g\+\+|clang) /m, 'a C that compiles'],
  [/--(replicaof|slaveof)\b/, "Redis' replication"],
] as const;
/** Each is a container that has to be started. */
const TRIED_MAX = 40;
const PLAIN = /^[a-z][\w.+-]*$/i;

/** Lines of the script that prints what is not there; `$have` names the images that are. */
export function insideScript(text: string): string[] {
  const pairs = [...startedPrograms(text), ...builtPrograms(text)]
    .filter(([image, program]) => /^\w[\w./:@-]*$/.test(image) && PLAIN.test(program))
    .map(([image, program]) => `${image.replace(/:latest$/, '')},${program}`);
  return [
    ...KNOWN.filter(([pattern]) => pattern.test(text)).map(([, what]) => `echo "${what}"`),
    `for x in ${[...new Set(pairs)].slice(0, TRIED_MAX).join(' ')}; do image=\${x%,*} x=\${x#*,}`,
    '  case "$have " in *" $image "*) id=$(docker run -d --entrypoint $x $image --version 2>/dev/null) && sleep 0.2 &&',
    '    docker logs $id 2>&1 | grep -q "does not know" && echo "the program $x in the image $image"; esac',
    'done',
  ];
}

/** What Dockerfiles run, with the image that they begin from. */
function builtPrograms(text: string): (readonly [string, string])[] {
  let image = '';
  return text.split('\n').flatMap((line) => {
    image = /^FROM +(?:--\S+ +)?(\S+)/.exec(line)?.[1] ?? image;
    const run = /^(?:RUN|CMD|ENTRYPOINT) +(?:\[ *")?(.*)/.exec(line)?.[1];
    const programs = run?.split(/&&|[;|]/).map((part) => part.trim().split(/[ "]/)[0]!) ?? [];
    return programs.map((program) => [image, program] as const);
  });
}
