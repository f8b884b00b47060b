/** The record that a real cluster's Docker Hub keeps of pulls that failed or got a built-in image. */
import { plainImage, type TimedPull } from '../../../api/index.ts';
import type { CommandFacts } from '../../commands/facts.ts';
import type { Inquiry } from '../inquiry.ts';

/** The backend may see a request a moment before or after the terminal's output. */
const SLACK_US = 100_000;

/** Oldest first. All nodes share one record. It is empty in an attached swarm. */
export async function recordedPulls(q: Inquiry): Promise<readonly TimedPull[]> {
  return (await q.json<TimedPull[]>(q.nodes[0] ?? '', '/xray/pulls')) ?? [];
}

export async function pullsDuring(q: Inquiry, { at, endedAt = Infinity }: CommandFacts) {
  const pulls = await recordedPulls(q);
  return pulls.filter((pull) => pull.at >= at - SLACK_US && pull.at <= endedAt + SLACK_US);
}

export const imageOf = ({ repository, tag }: TimedPull): string =>
  plainImage(tag ? `${repository}:${tag}` : repository);

/** A request for a digest counts for every tag of its repository. */
export function isPullOf(pull: TimedPull, image: string): boolean {
  const name = plainImage(image);
  return pull.tag ? imageOf(pull) === name : pull.repository === name.replace(/:[^:/]*$/, '');
}
