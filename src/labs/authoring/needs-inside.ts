/**
 * A lab's requirements inside its containers: compilers, and programs that are only placeholders in their
 * images.
 * Untranslated: its strings run in a shell.
 */
import { plainImage } from '../../api/index.ts';
import { english } from '../../lib/base/index.ts';
import { startedBy, type PlannedCall } from '../commands/planned-calls.ts';
import { baseName } from '../commands/synonyms.ts';
import type { Source, Stage } from './needs-files.ts';

/** Programs that fail in the simulator with any image, and the feature that they need. */
const COMPILERS: readonly (readonly [programs: string[], lack: string])[] = [
  [['mvn', 'mvnw', 'gradle', 'gradlew', 'javac', 'java'], english`a Java compiler and runtime`],
  [['dotnet'], english`a .NET compiler and runtime`],
  [['cargo'], english`a Rust compiler`],
  [['gcc', 'g++', 'clang'], english`a C compiler`],
];
const REPLICA_FLAG = /--(replicaof|slaveof)\b/;
/** Maximum number of programs to probe for, since each probe has to start a container. */
const TRIED_MAX = 40;
const PLAIN = /^[a-z][\w.+-]*$/i;

/**
 * Returns shell script lines that print which programs the lab needs but its images lack. The enclosing script
 * must first set `$have` to the list of available images.
 */
export function insideScript(
  calls: readonly PlannedCall[],
  stages: readonly Stage[],
  sources: readonly Source[],
): string[] {
  const built = stages.flatMap(({ image = '', calls: own }) =>
    own.map(({ words }) => [image, words.find((word) => word !== 'exec') ?? ''] as const),
  );
  const programs = new Set(built.map(([, program]) => baseName(program)));
  const lacks = COMPILERS.flatMap(([names, lack]) =>
    names.some((name) => programs.has(name)) ? lack : [],
  );
  const settings = [...calls.flatMap(({ words }) => words), ...sources.map(({ text }) => text)];
  if (settings.some((text) => REPLICA_FLAG.test(text))) lacks.push(english`Redis replication`);
  const started = calls
    .map(startedBy)
    .map(([image = '', program = '']) => [image, program] as const);
  const pairs = [...started, ...built]
    .filter(([image, program]) => /^\w[\w./:@-]*$/.test(image) && PLAIN.test(program))
    .map(([image, program]) => `${plainImage(image)},${program}`);
  return [
    ...lacks.map((what) => `echo "${what}"`),
    `for x in ${[...new Set(pairs)].slice(0, TRIED_MAX).join(' ')}; do image=\${x%,*} x=\${x#*,}`,
    '  case "$have " in *" $image "*) id=$(docker run -d --entrypoint $x $image --version 2>/dev/null) && sleep 0.2 &&',
    `    docker logs $id 2>&1 | grep -q "does not know" && echo "${english`the program ${'$x'} in the image ${'$image'}`}"; esac`,
    'done',
  ];
}
