/** Replacements for commands that need a container that no longer exists, or a journal that real nodes lack. */
import type { Link } from './chain.ts';
import type { Inquiry, Inspected } from './inquiry.ts';
import { projectOf, rerunLine } from './recreate.ts';
import type { Fact } from './words.ts';

/** The forms in which the rules ask Docker about one container. The group is its name. */
const READS_CONTAINER =
  /^(?:nsenter .*)?docker (?:logs(?: -t)?|inspect(?: -f '[^']*')?|exec|port|diff) (\w[\w.-]*)/;

export const showEvents = ({ name }: Inspected): string =>
  `docker events --since 24h --until 0s -f container=${name}`;

/** A removed container leaves only its events. A foreground `docker run --rm` can also be repeated. */
export async function withUsableCommand(q: Inquiry, link: Link<Fact>): Promise<Link<Fact>> {
  const { fact, shownBy } = link;
  const { node } = shownBy;
  // This link repeats what the user typed.
  if (fact.kind === 'command-failed') return link;
  if (q.source.reach && shownBy.command === 'journalctl -u docker')
    return { ...link, shownBy: { node, command: 'tail -n 30 /var/log/dockerd.log' } };
  const isExit = fact.kind === 'exited';
  const name = isExit ? link.about?.name : READS_CONTAINER.exec(shownBy.command)?.[1];
  const container = await q.container(node, name);
  if (!container?.isRemoved) return link;
  const isRepeatable =
    container.HostConfig.AutoRemove && container.Config.AttachStdout && !projectOf(container);
  const command = isRepeatable && !isExit ? await rerunLine(q, container) : showEvents(container);
  return { ...link, shownBy: { node, command } };
}
