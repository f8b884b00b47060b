/** The text of facts about what came before a failure, and what a server skipped. */
import { t } from '../../../i18n/index.ts';
import type { Values } from '../host/values.ts';

export const HISTORY_WORDS = {
  'env-file-changed': ({ key, path, name }: Values<'key' | 'path' | 'name'>) =>
    t`\`${key}\` has changed in \`${path}\` since \`${name}\` was created. Docker reads an env file only when it creates a container.`,
  'changed-since-start': ({ path, name }: Values<'path' | 'name'>) =>
    t`\`${path}\` has changed since \`${name}\` started. Most programs read such a file only at startup.`,
  'not-reloaded': ({ path, name }: Values<'path' | 'name'>) =>
    t`\`${path}\` has changed since nginx in \`${name}\` loaded its configuration. A change needs a reload.`,
  'config-unread': ({ path }: Values<'path'>) =>
    t`nginx never read \`${path}\`, because no \`include\` matches it. The official image includes only \`/etc/nginx/conf.d/*.conf\`.`,
  'default-site': ({ path }: Values<'path'>) =>
    t`The image's \`default.conf\` is still in use beside \`${path}\`, and takes requests for \`localhost\` on port 80.`,
  'compose-orphan': ({ name, service }: Values<'name' | 'service'>) =>
    t`\`${name}\` belongs to the service \`${service}\`, which is no longer in the Compose file. Compose removes such a container only with \`--remove-orphans\`.`,
  'other-project': ({ name, project }: Values<'name' | 'project'>) =>
    t`\`${name}\` is the same service, but in the project \`${project}\`. Each project has its own volumes, so a new container would start without that one's data.`,
  'folder-renamed': ({ before, folder, project }: Values<'before' | 'folder' | 'project'>) =>
    t`The folder names the project, and \`${before}\` is now \`${folder}\`. Use \`-p ${project}\` to keep the earlier project and its volumes.`,
  'mount-left-out': ({ command, path, name }: Values<'command' | 'path' | 'name'>) =>
    t`The image came from \`${command}\`, which leaves out volumes and bind mounts. \`${name}\` kept \`${path}\` in one.`,
  'saved-then-imported': ({ image }: Values<'image'>) =>
    t`\`${image}\` was imported from an archive of \`docker save\`, so its layers were never unpacked. Use \`docker load\` for such an archive.`,
  'import-lacks-settings': ({ image }: Values<'image'>) =>
    t`\`${image}\` came from \`docker import\`, which restores only files. Settings such as CMD, ENTRYPOINT and ENV are lost.`,
  'killed-unhealthy': ({ name, command }: Values<'name' | 'command'>) =>
    t`Swarm stopped \`${name}\`, because its health check, \`${command}\`, kept failing.`,
  'start-period-over': ({ name, seconds, period }: Values<'name' | 'seconds' | 'period'>) =>
    t`\`${name}\` became unhealthy ${seconds} s after it started, before any check had passed. Its start period is ${period} s, and must cover the whole startup.`,
  'task-stopped-with-node': ({ node, name }: Values<'node' | 'name'>) =>
    t`\`${node}\` or its Docker daemon went down, which stopped \`${name}\`.`,
  'user-from-base': ({ line }: Values<'line'>) =>
    t`The base image on line ${line} sets a USER, so later steps don't run as root.`,
  'left-in-mount': ({ line, type, target }: Values<'line' | 'type' | 'target'>) =>
    t`The RUN on line ${line} has a \`${type}\` mount at \`${target}\`. Files that a step writes to a mount don't become part of the image.`,
  'left-in-volume': ({ line, target }: Values<'line' | 'target'>) =>
    t`\`${target}\` was already a VOLUME when the RUN on line ${line} ran. The legacy builder discards a RUN's changes to a volume; BuildKit keeps them.`,
  'built-from-itself': ({ line, image }: Values<'line' | 'image'>) =>
    t`Line ${line} builds on \`${image}\`, which is also the tag of the result. Each build adds its layers to those of the previous one.`,
  'stack-no-image': ({ subject }: Values<'subject'>) =>
    t`The service \`${subject}\` has no \`image\`. \`docker stack deploy\` doesn't build, so build and push an image first, and name it in the file.`,
  'task-not-container': ({ name, container, node }: Values<'name' | 'container' | 'node'>) =>
    t`\`${name}\` names a service or a task, not a container. The container is \`${container}\`, and only the engine on \`${node}\` knows it.`,
  'stack-file-missing': ({ subject }: Values<'subject'>) =>
    t`The stack file refers to \`${subject}\`, which doesn't exist. The client reads such files on its own host, relative to the stack file.`,
  'overlay-not-here': ({ name, node }: Values<'name' | 'node'>) =>
    t`\`${name}\` is an overlay network of the swarm. A worker such as \`${node}\` has it only while one of its containers uses it.`,
};
