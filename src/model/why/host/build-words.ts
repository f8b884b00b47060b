/** The text of facts about builds and images. */
import { t } from '../../../i18n/index.ts';
import { isSecretName } from '../../secrets/index.ts';
import type { Values } from './values.ts';

export const BUILD_WORDS = {
  'build-failed': () => t`The build failed.`,
  'build-failed-at': ({ line, text }: Values<'line' | 'text'>) =>
    t`The build failed on line ${line}: \`${text}\``,
  'step-failed': () => t`The step's command failed.`,
  'no-dockerfile': () => t`Docker found no Dockerfile.`,
  'dockerfile-missing': ({ path }: Values<'path'>) =>
    t`\`${path}\` doesn't exist. Without \`-f\`, Docker looks for a file named \`Dockerfile\` in the build context.`,
  'dockerfile-misnamed': ({ path, name }: Values<'path' | 'name'>) =>
    t`Docker looked for \`${path}\`, but the file is named \`${name}\`. Rename it, or pass it with \`-f\`.`,
  'no-from': () => t`Only ARG may come before the first FROM.`,
  'dockerfile-syntax': ({ subject }: Values<'subject'>) =>
    t`The line isn't a valid instruction: \`${subject}\``,
  'no-backslash': ({ line }: Values<'line'>) =>
    t`Line ${line} doesn't end with a backslash, so Docker reads the next line as a new instruction.`,
  'no-stage': ({ subject }: Values<'subject'>) =>
    t`The Dockerfile has no stage named \`${subject}\`.`,
  'own-stage': ({ subject }: Values<'subject'>) =>
    t`The stage \`${subject}\` copies from itself. A FROM that starts the next stage is probably missing above this line.`,
  'later-stage': ({ subject }: Values<'subject'>) =>
    t`A stage can read only from stages above it, so \`${subject}\` must come first.`,
  'stage-cycle': ({ subject }: Values<'subject'>) =>
    t`The stage \`${subject}\` needs a stage that needs \`${subject}\` itself. A stage can read only from stages above it.`,
  'stage-as-image': ({ name }: Values<'name'>) =>
    t`No earlier stage is named \`${name}\`, so Docker looked for an image of that name.`,
  'blank-base': ({ subject }: Values<'subject'>) =>
    t`\`${subject}\` is empty. FROM sees only an ARG that is declared, with a value, before the first FROM.`,
  'no-copy-source': ({ subject }: Values<'subject'>) =>
    t`\`${subject}\` isn't in the build context.`,
  'copy-source-missing': ({ path }: Values<'path'>) =>
    t`\`${path}\` isn't in the context or stage that the step copies from.`,
  'piped-context': () =>
    t`The build got \`-\` as its context, so it has only what came from stdin. A piped Dockerfile brings no files. Pass a directory, such as \`.\`.`,
  'copy-onto-file': ({ subject }: Values<'subject'>) =>
    t`The step copies a directory onto \`${subject}\`, which is a file or a symbolic link in the image. Choose another destination or WORKDIR.`,
  'copy-onto-directory': ({ subject }: Values<'subject'>) =>
    t`The step copies a file onto \`${subject}\`, which is a directory in the image. Choose another destination or WORKDIR.`,
  'not-in-context': ({ context, path }: Values<'context' | 'path'>) =>
    t`The build context, \`${context}\`, has no \`${path}\`. Sources are relative to the context, not to the Dockerfile.`,
  'outside-context': ({ path, context }: Values<'path' | 'context'>) =>
    t`\`${path}\` is outside the build context, \`${context}\`. A build can read only files inside its context.`,
  dockerignored: ({ pattern, line, path }: Values<'pattern' | 'line' | 'path'>) =>
    t`The pattern \`${pattern}\` on line ${line} of \`.dockerignore\` keeps \`${path}\` out of the build.`,
  'not-in-stage': ({ stage, path }: Values<'stage' | 'path'>) =>
    t`\`${stage}\` has no \`${path}\`. With \`--from\`, paths start at the root of that stage, not at its WORKDIR.`,
  'inline-comment': () =>
    t`\`#\` starts a comment only at the beginning of a line. Here, it is read as an argument.`,
  'cd-forgotten': ({ line }: Values<'line'>) =>
    t`The \`cd\` on line ${line} lasted only for that RUN. Use WORKDIR to change the directory for later steps.`,
  'export-forgotten': ({ line, name }: Values<'line' | 'name'>) =>
    t`Line ${line} sets \`${name}\` only for that RUN. Use ENV to keep a variable.`,
  'copied-later': ({ line }: Values<'line'>) => t`The file is copied only later, on line ${line}.`,
  'folder-flattened': ({ line, folder }: Values<'line' | 'folder'>) =>
    t`Line ${line} copied the contents of \`${folder}\` without the folder itself. COPY does that with every folder that a source names or matches.`,
  'secret-not-passed': ({ id }: Values<'id'>) =>
    t`The step mounts the secret \`${id}\`, but the build didn't get it. Pass it with \`--secret id=${id},src=FILE\`, or with \`build.secrets\` in Compose.`,
  'other-stage': ({ line }: Values<'line'>) =>
    t`Line ${line} installs it in another stage. A stage has only its base image, and what it copies with \`--from\`.`,
  'arg-out-of-scope': ({ name, line }: Values<'name' | 'line'>) =>
    t`\`${name}\` is empty here: the ARG on line ${line} is outside this stage. Repeat \`ARG ${name}\` after FROM.`,
  'arg-at-runtime': ({ name, line }: Values<'name' | 'line'>) =>
    isSecretName(String(name))
      ? t`\`${name}\` is an ARG (line ${line}), which exists only during the build. Pass a secret when you start the container, because ENV would store it in the image.`
      : t`\`${name}\` is an ARG (line ${line}), which exists only during the build. Use ENV to keep it in the container.`,
  'other-package-manager': ({ program }: Values<'program'>) =>
    t`The base image doesn't have \`${program}\`. Alpine uses \`apk\`, and Debian and Ubuntu use \`apt-get\`.`,
  'no-apt-lists': ({ subject }: Values<'subject'>) =>
    t`apt has no package lists, so it can't find \`${subject}\`. Run \`apt-get update\` first.`,
  'release-archived': ({ subject, other }: Values<'subject' | 'other'>) =>
    t`\`${subject}\` has reached its end of life, and the mirrors no longer have its packages. Use an image based on \`${other}\`, or point the package sources to the distribution's archive.`,
  'suite-lost': ({ subject }: Values<'subject'>) =>
    t`The archive doesn't have \`${subject}\`. Delete that line from apt's sources.`,
  'package-removed': ({ subject, other }: Values<'subject' | 'other'>) =>
    other
      ? t`This release of the distribution no longer has the package \`${subject}\`. Install \`${other}\` instead.`
      : t`This release of the distribution no longer has the package \`${subject}\`. Leave it out, or use an image based on an earlier release.`,
  'image-removed': ({ image, replacement }: Values<'image' | 'replacement'>) =>
    t`The publisher has deleted \`${image}\`. Use \`${replacement}\` instead.`,
  'id-taken': ({ subject, other }: Values<'subject' | 'other'>) =>
    t`The ID ${subject} already belongs to \`${other}\`. Use that account, delete it first, or choose another ID.`,
  'apt-unconfirmed': () =>
    t`apt asked for confirmation, and there is no terminal to answer. Pass \`-y\`.`,
  'no-lockfile': () =>
    t`\`npm ci\` needs \`package-lock.json\`, which isn't in the working directory.`,
  'stale-lockfile': () =>
    t`\`package-lock.json\` doesn't match \`package.json\`. Run \`npm install\` to update it.`,
  'npm-in-root': () =>
    t`npm ran in \`/\`, where it can't install a project that has no name. Set a working directory first, such as \`WORKDIR /app\`.`,
  'no-npm-script': ({ subject }: Values<'subject'>) =>
    t`\`package.json\` has no script named \`${subject}\`.`,
  'managed-python': () =>
    t`This Python belongs to the system's package manager, so pip won't install into it. Use a virtual environment.`,
  'no-build-tools': ({ subject, other }: Values<'subject' | 'other'>) =>
    subject === 'psycopg2'
      ? t`\`${subject}\` is compiled when it is installed, and the image lacks the packages for that. Install \`${other}\` first, or use \`psycopg2-binary\`, which is already compiled.`
      : t`\`${subject}\` is compiled when it is installed, and the image lacks the packages for that. Install \`${other}\` first.`,
  'build-network': ({ subject }: Values<'subject'>) =>
    t`BuildKit can't run a build on a Docker network such as \`${subject}\`. It accepts only \`default\`, \`host\` and \`none\`. To reach a container, publish its port and build with \`--network host\`.`,
  'old-image': ({ image, name }: Values<'image' | 'name'>) =>
    t`\`${image}\` now names another image than the one that \`${name}\` was created from. A container keeps its image, even when it restarts.`,
  'not-rebuilt': ({ path, image }: Values<'path' | 'image'>) =>
    t`\`${path}\` has changed since \`${image}\` was built, and the image has the old copy. Build it again; \`docker compose up\` needs \`--build\` for that.`,
  'cache-rerun': ({ step }: Values<'step'>) =>
    t`\`${step}\` ran again, as does every step after one that misses the cache.`,
  'cache-files': ({ step, path }: Values<'step' | 'path'>) =>
    t`\`${step}\` missed the cache: \`${path}\` has changed.`,
  'cache-argument': ({ step, name }: Values<'step' | 'name'>) =>
    t`\`${step}\` missed the cache: the value of \`${name}\` has changed.`,
  'cache-instruction': ({ step }: Values<'step'>) =>
    t`\`${step}\` missed the cache: the instruction is new or has changed.`,
  'cache-base': ({ step }: Values<'step'>) =>
    t`\`${step}\` missed the cache: the base image has changed.`,
  'cache-disabled': ({ step }: Values<'step'>) =>
    t`\`${step}\` ran without the cache (\`--no-cache\`).`,
  'copied-by': ({ line, text, name, cwd }: Values<'line' | 'text' | 'name' | 'cwd'>) =>
    t`Line ${line}, \`${text}\`, decides where \`${name}\` is. This step looked in \`${cwd}\`.`,
  'no-context': ({ subject }: Values<'subject'>) =>
    t`The build context must be a directory, and \`${subject}\` isn't one. Pass a Dockerfile with \`-f\`.`,
  'cache-mode': ({ step, path, before, now }: Values<'step' | 'path' | 'before' | 'now'>) =>
    t`\`${step}\` missed the cache: the mode of \`${path}\` has changed from ${before} to ${now}, and its content hasn't. A source's mode is part of the cache key, even with \`--chmod\`.`,
  'cache-unchanged': ({ step }: Values<'step'>) =>
    t`\`${step}\` missed the cache, although the instruction and its files haven't changed.`,
  'cache-deleted': ({ command }: Values<'command'>) =>
    t`\`${command}\` deleted the cached result of the earlier build.`,
  'too-many-layers': () =>
    t`The image would have more layers than the engine's image store allows.`,
};
