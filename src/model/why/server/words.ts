/** The sentences about a real-mode server's options and limits. */
import { t } from '../../../i18n/index.ts';
import type { FactsOf, Values } from '../net/values.ts';

export const SERVER_WORDS = {
  'server-lacks-images': () =>
    t`This server is offline, so its Docker Hub has only your own pushes and the labs' images, such as \`nginx\` and \`alpine\`. For other images, the server must be started with \`--online images\`.`,
  'server-offline': ({ host }: Values<'host'>) =>
    t`This server is offline, so nodes can't reach \`${host}\`. For that, the server must be started with \`--online web\`.`,
  'server-images-only': ({ host }: Values<'host'>) =>
    t`This cluster reaches only Docker Hub, and not \`${host}\`. For that, the server must be started with \`--online web\`, and you need a personal link.`,
  'server-refuses-name': ({ host }: Values<'host'>) =>
    t`Either \`${host}\` doesn't exist, or this server's \`--allow\` and \`--deny\` options exclude it.`,
  'server-no-index': () =>
    t`This cluster can't reach a package index. For that, the server must be started with \`--online web\`.`,
  'server-no-package-manager': () =>
    t`This server is offline, and the images that it builds for the labs have no package manager. For official images and their packages, the server must be started with \`--online web\`.`,
  'server-built-in': ({ image }: Values<'image'>) =>
    t`\`${image}\` is one of Drydock's built-in images, or is based on one. Unlike the official images, they have no package manager.`,
  'server-pull-again': ({ image }: Values<'image'>) =>
    t`The server couldn't get the official image from Docker Hub at the time. The node keeps the built-in one until you run \`docker pull ${image}\` again.`,
  'server-keeps-python': () =>
    t`A cluster without the web keeps the built-in Python image, which can install Flask offline. For packages, the server must be started with \`--online web\`, and you need a personal link.`,
  'server-rate-limit': ({ image }: Values<'image'>) =>
    t`This server has reached Docker Hub's pull limit, and doesn't have \`${image}\` in its cache. \`docker login\` can't raise that limit. Try again later, or use an image that the class has already pulled.`,
  'server-unreachable': ({ image }: Values<'image'>) =>
    t`The server couldn't download \`${image}\`, because Docker Hub didn't answer properly or the connection broke. Try again in a minute.`,
  'server-pulls': () =>
    t`This cluster has pulled as many new images as the server's \`--pulls\` option allows in six hours. Images that the class has already pulled still work.`,
  'server-transfer': () =>
    t`This cluster has downloaded as much as the server's \`--transfer\` option allows in six hours. Images that the class has already pulled still work.`,
  'server-budget': () =>
    t`This cluster has more requests or open connections than the server allows. Stop what keeps pulling or connecting, and try again later.`,
  'server-too-large': ({ image }: Values<'image'>) =>
    t`The server's image cache has no room for \`${image}\`. The server's \`--cache\` option sets its size.`,
  'server-refused-host': ({ image }: Values<'image'>) =>
    t`The server may not connect to a host that serves \`${image}\`. Its proxy, or its \`--allow\` and \`--deny\` options, exclude that host.`,
  'server-no-tag': ({ image }: Values<'image'>) =>
    t`The tag \`${image}\` doesn't exist in the registry. Check its spelling.`,
  'server-no-platform': ({ image }: Values<'image'>) =>
    t`\`${image}\` exists, but has no variant for Linux on this server's CPU architecture.`,
  'server-high-id': () =>
    t`Nodes on this server have only the user and group IDs up to 65535. No file or process can have a higher one.`,
  'server-memory': () =>
    t`The server's \`--memory\` option limits each node, although \`free\` and \`docker stats\` show the whole server's memory.`,
  'server-disk': () =>
    t`The node ran out of disk space. Your nodes split the cluster's share of the server's disk, and each has at most \`--disk\`. \`df -h /var/lib/docker\` shows what is available, and \`docker system prune -a\` deletes unused images and containers.`,
  'server-ulimit': () =>
    t`Nodes on this server can't raise a ulimit above the server's own. Lower the value, or leave it out.`,
  'server-sysctl': () =>
    t`Nodes share the server's kernel, so they can't change settings of the whole kernel, such as \`vm.max_map_count\`.`,
  'server-propagation': () =>
    t`The mounts of nodes on this server are private. Leave out the propagation option, such as \`rslave\`.`,
  'server-devices': () =>
    t`Nodes on this server have only basic devices, such as \`/dev/null\`, and can't create device files.`,
};
export type ServerFact = FactsOf<typeof SERVER_WORDS>;
