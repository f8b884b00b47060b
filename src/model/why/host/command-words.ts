/** The text of facts about commands and registries. */
import { t } from '../../../i18n/index.ts';
import type { Values } from './values.ts';

const hasTag = (image: string | number) => /:[^/]*$/.test(String(image));

export const COMMAND_WORDS = {
  'command-failed': ({ command, status }: Values<'command' | 'status'>) =>
    t`\`${command}\` failed with status ${status}.`,
  'command-output': ({ output }: Values<'output'>) => t`It printed: \`${output}\``,
  'unknown-subcommand': ({ word }: Values<'word'>) =>
    t`This Docker client has no \`${word}\` command here.`,
  'bad-flag': ({ output }: Values<'output'>) => t`The client rejected a flag: \`${output}\``,
  'argument-count': ({ command, count }: Values<'command' | 'count'>) =>
    t`\`docker ${command}\` got the wrong number of arguments (${count}).`,
  'no-build-context': () =>
    t`\`docker build\` needs the build context as its last argument, such as \`.\` for the current directory.`,
  'typographic-character': ({ word }: Values<'word'>) =>
    t`\`${word}\` has a typographic dash or quote, as text copied from a document often does. Type it again.`,
  'split-argument': ({ value, word }: Values<'value' | 'word'>) =>
    t`A space split the value \`${value}\`, so Docker took \`${word}\` as the image. Put the value in quotes.`,
  'uppercase-name': ({ word }: Values<'word'>) =>
    t`\`${word}\` isn't a valid image name: repository names must be lowercase.`,
  'bad-reference': ({ subject }: Values<'subject'>) =>
    t`Docker took "${subject}" as the image, since it is the first argument that isn't a flag. It isn't a valid image name.`,
  'daemon-down': () => t`The Docker daemon wasn't running.`,
  'daemon-config': ({ subject }: Values<'subject'>) =>
    t`The daemon rejected its settings: \`${subject}\``,
  'remote-daemon-down': ({ subject }: Values<'subject'>) =>
    t`\`DOCKER_HOST\`, \`-H\` or the context points the client at \`${subject}\`, where no daemon answered.`,
  'socket-denied': () =>
    t`This user can't open \`/var/run/docker.sock\`. Only root and members of the socket's group, \`docker\`, can. A new membership applies from the next login.`,
  'socket-not-mounted': () =>
    t`The container has a Docker client but no daemon, and the host's \`/var/run/docker.sock\` isn't mounted.`,
  'no-tty': () =>
    t`\`-it\` needs a terminal, but stdin is a pipe, a file or a script. Leave out \`-t\`.`,
  'no-command': () => t`The image has no CMD or ENTRYPOINT, and no command was given.`,
  'no-gpu': () =>
    t`The host has no driver for the requested device, such as the NVIDIA Container Toolkit.`,
  'no-user': ({ subject }: Values<'subject'>) =>
    t`The image has no user named \`${subject}\`. Create the user first, or use a numeric ID.`,
  'no-compose-file': () =>
    t`There is no \`compose.yaml\` or \`docker-compose.yml\` in this directory or its parents.`,
  'no-env-file': ({ subject }: Values<'subject'>) =>
    t`The \`env_file\` \`${subject}\` doesn't exist.`,
  'no-service': ({ subject }: Values<'subject'>) =>
    t`The Compose file has no service named \`${subject}\`. Compose commands take service names, not container names.`,
  'service-down': ({ subject }: Values<'subject'>) =>
    t`The service \`${subject}\` has no running container.`,
  'fixed-name': ({ subject, other }: Values<'subject' | 'other'>) =>
    t`\`container_name\` gives every container of \`${subject}\` the name \`${other}\`, but names must be unique. Without that key, Compose numbers the containers.`,
  'no-health-check': ({ subject }: Values<'subject'>) =>
    t`A service waits for \`${subject}\` to be healthy, but that container has no health check.`,
  'dependency-failed': () => t`A container that Compose was waiting for failed.`,
  'waits-for': ({ service }: Values<'service'>) =>
    t`It depends on \`${service}\`, so Compose waits for that service first.`,
  'name-taken': ({ name }: Values<'name'>) =>
    t`A container named \`${name}\` already existed. A container keeps its name until it is removed, even if it has stopped.`,
  'remove-running': ({ name }: Values<'name'>) =>
    t`\`${name}\` was still running. Stop it first, or use \`docker rm -f\`.`,
  'image-in-use': ({ user, name }: Values<'user' | 'name'>) =>
    t`The container \`${user}\` uses the image \`${name}\`. Stopped containers count too.`,
  'image-has-tags': ({ name }: Values<'name'>) =>
    t`The image \`${name}\` has several tags. Remove it by tag, or use \`-f\`.`,
  'volume-in-use': ({ user, name }: Values<'user' | 'name'>) =>
    t`The container \`${user}\` uses the volume \`${name}\`. Stopped containers count too.`,
  'needs-running': () => t`The command needs a running container.`,
  'no-container': ({ node, name }: Values<'node' | 'name'>) =>
    t`\`${node}\` has no container named \`${name}\`.`,
  'name-typo': ({ name, meant }: Values<'name' | 'meant'>) =>
    t`\`${name}\` wasn't found, and the closest name is \`${meant}\`.`,
  'not-listed': ({ name, command }: Values<'name' | 'command'>) =>
    t`The swarm has no \`${name}\`. \`${command}\` lists the names that exist.`,
  'image-not-container': ({ name }: Values<'name'>) =>
    t`\`${name}\` is an image, and this command needs a container's name or ID.`,
  'service-not-container': ({ name, container }: Values<'name' | 'container'>) =>
    t`\`${name}\` is a service. Its container is named \`${container}\`.`,
  'container-elsewhere': ({ name, node }: Values<'name' | 'node'>) =>
    t`\`${name}\` is on \`${node}\`. Each Docker daemon knows only its own containers.`,
  'auto-removed': ({ name }: Values<'name'>) =>
    t`\`${name}\` ran with \`--rm\`, so Docker removed it when it exited.`,
  'no-local-image': ({ node, name }: Values<'node' | 'name'>) =>
    hasTag(name)
      ? t`\`${node}\` has no image named \`${name}\`.`
      : t`\`${node}\` has no image named \`${name}\`. Without a tag, a name means \`:latest\`.`,
  'no-volume': ({ node, name }: Values<'node' | 'name'>) =>
    t`\`${node}\` has no volume named \`${name}\`.`,
  'other-local-tag': ({ local, image }: Values<'local' | 'image'>) =>
    [local, image].every((name) => hasTag(name) && !String(name).endsWith(':latest'))
      ? t`The local image is \`${local}\`, not \`${image}\`, so Docker tried to pull.`
      : t`The local image is \`${local}\`, not \`${image}\`, so Docker tried to pull. Without a tag, a name means \`:latest\`.`,
  'container-not-image': ({ name }: Values<'name'>) =>
    t`\`${name}\` is a container, and this command needs an image. Use \`docker start\` or \`docker exec\`.`,
  'registry-no-repository': ({ image }: Values<'image'>) =>
    t`The registry has no public repository for \`${image}\`. The name is misspelled, the image is private, or it was never pushed.`,
  'registry-no-tag': ({ image }: Values<'image'>) =>
    t`The registry doesn't have the tag \`${image}\`.`,
  'registry-lacks': ({ image }: Values<'image'>) =>
    t`Drydock's registry doesn't have \`${image}\`. Check the name and the tag: Drydock includes only some public images.`,
  'registry-no-internet': ({ image }: Values<'image'>) =>
    t`Simulated nodes have no internet access, and Drydock doesn't have \`${image}\`. To continue with a placeholder, run \`chaos placeholder on\`.`,
  'image-in-other-store': ({ image, node }: Values<'image' | 'node'>) =>
    t`\`${image}\` is in the other image store of \`${node}\`, and Docker sees only the store that it uses. Switching \`containerd-snapshotter\` back shows the image again.`,
  'registry-hub-down': ({ image }: Values<'image'>) =>
    t`Docker Hub was unreachable, so \`${image}\` couldn't be pulled.`,
  'registry-rate-limit': () =>
    t`Docker Hub's pull limit for anonymous users was reached. \`docker login\` raises it.`,
  'registry-disk-full': ({ image }: Values<'image'>) =>
    t`The disk has no room for the layers of \`${image}\`.`,
  'registry-no-platform': ({ image }: Values<'image'>) =>
    t`\`${image}\` has no variant for linux/amd64.`,
  'registry-no-login': ({ image }: Values<'image'>) =>
    t`\`${image}\` requires \`docker login\`, and the request had no credentials.`,
  'registry-wrong-login': ({ image }: Values<'image'>) =>
    t`The registry rejected the user name or password for \`${image}\`.`,
  'registry-other-account': ({ image }: Values<'image'>) =>
    t`\`${image}\` isn't in your Docker Hub namespace. Tag the image as \`USER/NAME\`, and push that as the logged-in user.`,
  'registry-not-tagged': ({ image }: Values<'image'>) =>
    t`No local image is named \`${image}\`. Give it that name with \`docker tag\` first.`,
  'registry-plain': ({ registry }: Values<'registry'>) =>
    t`\`${registry}\` answers in plain HTTP. Docker requires HTTPS, unless the registry is in the daemon's \`insecure-registries\`.`,
  'field-moved': ({ field }: Values<'field'>) =>
    t`Docker 29 removed this \`${field}\` field. Each network has its own.`,
  'cp-wildcard': () => t`\`docker cp\` doesn't expand wildcards. Copy the directory instead.`,
  'bad-value': ({ subject }: Values<'subject'>) => t`Docker rejected a setting: \`${subject}\``,
  'image-variable-unset': ({ name }: Values<'name'>) =>
    t`Part of an image's name is empty. \`${name}\` isn't set in the shell or in \`.env\`.`,
};
