/** Faults in one node's swarm folder, and their documented cure. */
import { SWARM_FILES } from '../../../src/api/index.ts';
import type { RandomStream } from '../../../src/lib/base/index.ts';

const FOLDER = '/var/lib/docker/swarm';
export const OLD_COPY = '/root/old';
export const KEEP_OLD_COPY = `cp -a ${FOLDER} ${OLD_COPY}`;
/** Lists the files that Docker keeps unless the certificate is missing. */
export const LIST_FILES = `cd ${FOLDER} && find . -type f ! -name '*.snap'`;

/** Restarts a node from a copy of its folder, so that the daemon reads every file. Nothing may be lost. */
export const RELOAD = `systemctl stop docker; cd ${FOLDER} && cp -a . /root/new && rm -r ./* && mv /root/new/* . && rmdir /root/new; systemctl start docker`;

/** A command that removes, damages or replaces a file, a directory or the whole folder. */
export function randomDamage(random: RandomStream, donor: string): string {
  const path = random.pick([...Object.values(SWARM_FILES), 'certificates', 'raft', '.']);
  const each = (action: string) => `for f in $(find ${path} -type f); do ${action}; done`;
  const remove = each('rm $f');
  const damage = random.pick([
    remove,
    each(': > $f'),
    each('truncate -s $(($(stat -c %s $f) / 2)) $f'),
    each(`printf XXXX | dd of=$f bs=1 seek=${random.below(2000)} conv=notrunc`),
    `${remove}; tar -cC ${OLD_COPY} ${path} | tar -x`,
    `${remove}; ssh ${donor} tar -cC ${FOLDER} ${path} | tar -x`,
  ]);
  return `cd ${FOLDER} && { ${damage}; }`;
}

/** The stopped containers of its former tasks stay on a node that loses its state, as in Docker. */
export const ERASE = `systemctl stop docker; rm -rf ${FOLDER}; systemctl start docker; docker container prune -f`;
