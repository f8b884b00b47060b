/** `?example=layers`: an image with two containers, in the Layers view. */
import { runCommand, writeLabFile } from '../../lab-state/run-command.ts';
import { hostStarted } from '../../state/cluster.ts';
import { setView, showCard } from '../../state/page-store.ts';

// untranslated: a Dockerfile
const DOCKERFILE = `FROM alpine
RUN head -c 5000000 /dev/zero > /download.tar
RUN rm /download.tar
RUN head -c 20000000 /dev/zero > /data.db
CMD ["sleep", "infinity"]
`;
// untranslated: a command
const COMMAND =
  'docker build -q -t shop . && docker run -d --name one shop && docker run -d --name two shop';

export async function openLayersExample(): Promise<void> {
  setView('layers');
  await hostStarted();
  await writeLabFile({ node: 'node1', path: '/root/Dockerfile', text: DOCKERFILE });
  await runCommand({ node: 'node1', text: COMMAND });
  showCard('canvas');
}
