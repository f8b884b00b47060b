/** The text of facts about files, mounts and volumes. */
import { t } from '../../../i18n/index.ts';
import type { Values } from './values.ts';

export const FILE_WORDS = {
  'rename-in-layer': ({ path }: Values<'path'>) =>
    t`The program tried to rename \`${path}\`, a directory from an image layer. OverlayFS refuses that with EXDEV. Copy and delete it instead, as \`mv\` does.`,
  'rename-across-mounts': ({ path }: Values<'path'>) =>
    t`The program tried to rename or link \`${path}\` across two mounts. Linux refuses that with EXDEV. Copy it instead.`,
  'file-missing': ({ path }: Values<'path'>) => t`\`${path}\` doesn't exist.`,
  'file-denied': ({ program, path }: Values<'program' | 'path'>) =>
    t`\`${program}\` was denied access to \`${path}\`.`,
  'write-failed': ({ program, path }: Values<'program' | 'path'>) =>
    t`\`${program}\` couldn't write to \`${path}\`.`,
  'is-directory': ({ path }: Values<'path'>) => t`\`${path}\` is a directory, not a file.`,
  'not-directory': ({ path }: Values<'path'>) => t`\`${path}\` is a file, not a directory.`,
  'mount-hides': ({ path, source, target }: Values<'path' | 'source' | 'target'>) =>
    t`The image has \`${path}\`, but the mount of \`${source}\` at \`${target}\` hides it.`,
  'volume-outdated': ({ source, target, path }: Values<'source' | 'target' | 'path'>) =>
    t`The volume \`${source}\` at \`${target}\` has other content than the image for \`${path}\`. Docker copies an image's files only into an empty volume.`,
  'not-in-mount': ({ target, source, rest }: Values<'target' | 'source' | 'rest'>) =>
    t`\`${target}\` is mounted from \`${source}\`, which has no \`${rest}\`.`,
  'source-created': ({ source }: Values<'source'>) =>
    t`\`${source}\` didn't exist on the host, so Docker created an empty directory there and mounted that.`,
  'volume-not-path': ({ source, path }: Values<'source' | 'path'>) =>
    t`\`${source}\` isn't a path, so Docker mounted a named volume, not \`${path}\`. A bind mount needs a path that starts with \`/\` or \`./\`.`,
  'file-elsewhere': ({ path, cwd }: Values<'path' | 'cwd'>) =>
    t`The file is at \`${path}\`, and the working directory is \`${cwd}\`.`,
  'host-path': () =>
    t`That path exists on the host. A container sees the host's files only through a mount.`,
  'only-in-project': ({ source }: Values<'source'>) =>
    t`\`${source}\` is on the host, but the path is looked up inside the container. Mount the file, or copy it into the image.`,
  'no-index': () =>
    t`The request was for a directory with no index file. nginx lists a directory only with \`autoindex on\`.`,
  'not-copied': ({ source }: Values<'source'>) =>
    t`\`${source}\` is in the build context, but the Dockerfile doesn't copy it to that path.`,
  'wrong-owner': ({ uid, path, owner, mode }: Values<'uid' | 'path' | 'owner' | 'mode'>) =>
    t`It runs as user ${uid}, but \`${path}\` belongs to user ${owner} and has mode ${mode}.`,
  'wrong-mode': ({ path, mode }: Values<'path' | 'mode'>) =>
    t`\`${path}\` has mode ${mode}, which doesn't allow that even for its owner.`,
  'owner-from-mount': ({ source }: Values<'source'>) =>
    t`The path is mounted from \`${source}\`. Mounted files keep their numeric owner and mode, whichever user the container runs as.`,
  'user-setting': ({ user }: Values<'user'>) =>
    t`The container's \`--user\` or \`user\` setting is \`${user}\`, which overrides the user that the image was made for.`,
  'user-instruction': ({ line, text }: Values<'line' | 'text'>) =>
    t`Line ${line} of the Dockerfile switches to \`${text}\`. Files from the base image, COPY and earlier steps belong to root unless you change their owner.`,
  'copy-destination-new': ({ line, path }: Values<'line' | 'path'>) =>
    t`\`COPY --from\` on line ${line} keeps the owners of the files that it copies. Their destination, \`${path}\`, isn't copied, so it belongs to root.`,
  'written-by-container': ({ name }: Values<'name'>) =>
    t`\`${name}\` mounts that directory. Files that a container creates belong to the user that it runs as, which is root by default.`,
  'no-capability': ({ capability }: Values<'capability'>) =>
    t`Root in this container lacks the \`${capability}\` capability.`,
  'read-only-root': () =>
    t`The container's root filesystem is read-only (\`--read-only\`, or \`read_only\` in Compose). Paths that it writes to need a tmpfs or a volume.`,
  'read-only-mount': ({ target }: Values<'target'>) => t`\`${target}\` is mounted read-only.`,
  'read-only-secret': ({ name }: Values<'name'>) =>
    t`That file is the secret \`${name}\`. Swarm always mounts secrets read-only.`,
  'read-only-config': ({ name }: Values<'name'>) =>
    t`That file is the config \`${name}\`. Swarm always mounts configs read-only.`,
  'mount-point-busy': ({ path }: Values<'path'>) =>
    t`\`${path}\` is a mount point, so it can't be replaced or removed. Write to it in place, or mount its parent directory.`,
  'disk-full': ({ node }: Values<'node'>) => t`The disk of \`${node}\` is full.`,
  'tmpfs-full': ({ target }: Values<'target'>) => t`The tmpfs at \`${target}\` is full.`,
  'stale-mount': ({ name, target, source }: Values<'name' | 'target' | 'source'>) =>
    t`\`${name}\` sees other content at \`${target}\` than the host has at \`${source}\`.`,
  'file-replaced': () =>
    t`The file was replaced after the container started, as \`sed -i\` and many editors do. A bind mount keeps the old inode.`,
  'directory-replaced': () =>
    t`The directory was replaced after the container started. A bind mount keeps the old directory.`,
  'symlink-moved': ({ source }: Values<'source'>) =>
    t`\`${source}\` is a symlink that now points elsewhere. Docker resolved it when the container started.`,
  'data-gone': ({ name, path }: Values<'name' | 'path'>) =>
    t`\`${name}\` doesn't have the data that an earlier container had at \`${path}\`.`,
  'layer-removed': ({ name }: Values<'name'>) =>
    t`It was in the writable layer of the earlier \`${name}\`, not in a volume, and was deleted with that container.`,
  'layer-of-other': ({ name }: Values<'name'>) =>
    t`It is in the writable layer of \`${name}\`. Each \`docker run\` creates a new container from the image.`,
  'wrong-mount-path': ({ source, target, path }: Values<'source' | 'target' | 'path'>) =>
    t`\`${source}\` is mounted at \`${target}\`, but the data is written to \`${path}\`.`,
  'anonymous-volume': ({ volume }: Values<'volume'>) =>
    t`The data went into the anonymous volume \`${volume}\`, and each new container gets a new one. Use a named volume.`,
  'other-volume': ({ before, source }: Values<'before' | 'source'>) =>
    t`The earlier container mounted \`${before}\` there, but this one mounts \`${source}\`.`,
  'volume-deleted': ({ name }: Values<'name'>) =>
    t`The volume \`${name}\` was deleted, with its data.`,
  'volume-deleted-by': ({ command, name }: Values<'command' | 'name'>) =>
    t`\`${command}\` deleted the volume \`${name}\`, with its data.`,
  'tmpfs-emptied': ({ target }: Values<'target'>) =>
    t`\`${target}\` is a tmpfs, which is empty each time the container starts.`,
  'directory-on-file': ({ subject, other }: Values<'subject' | 'other'>) =>
    t`\`${subject}\` is a directory or a volume, and can't be mounted on the file \`${other}\`.`,
  'file-on-directory': ({ subject, other }: Values<'subject' | 'other'>) =>
    t`\`${subject}\` is a file, and can't be mounted on the directory \`${other}\`. Add the file's name to the target.`,
  'no-bind-source': ({ subject }: Values<'subject'>) =>
    t`\`${subject}\` doesn't exist on the host. Unlike \`-v\`, \`--mount\` doesn't create it.`,
  'bad-volume-name': ({ subject }: Values<'subject'>) =>
    t`\`${subject}\` isn't an absolute path, so Docker took it as the name of a volume.`,
  'relative-target': ({ subject }: Values<'subject'>) =>
    t`The mount's path in the container, \`${subject}\`, must be absolute.`,
  'no-external-volume': ({ subject }: Values<'subject'>) =>
    t`The volume \`${subject}\` doesn't exist. It is declared \`external\`, so Compose doesn't create it.`,
  'mount-lacks': ({ source, rest, target }: Values<'source' | 'rest' | 'target'>) =>
    t`\`${source}\` has no \`${rest}\`, and its mount at \`${target}\` hides the one in the image.`,
  'broken-link': ({ target }: Values<'target'>) =>
    t`The path has a symlink to \`${target}\`, which doesn't exist here. A symlink is resolved inside the container, not on the host.`,
  'capability-missing': ({ subject }: Values<'subject'>) =>
    t`That needs the \`${subject}\` capability, which this container lacks.`,
};
