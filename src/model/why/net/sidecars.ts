/** Containers that joined another container's network namespace, and stayed behind in an old one. */
import { parseRfc3339 } from '../../../lib/go-compat/index.ts';
import { cause, fixBy } from '../finding.ts';
import { projectOf } from '../recreate.ts';
import { rule, type Answer } from '../rule.ts';
import { rerun } from './fixes.ts';
import { about, exposes, peerOf, peersOf, sandboxesOf, type Peer, type Request } from './peers.ts';
import { stoppedServer } from './targets.ts';

/** The container whose network a sidecar joined or, if that was recreated, its successor. */
async function ownerOf({ q, at }: Request, { node, HostConfig }: Peer) {
  const joined = /^container:(.+)/.exec(HostConfig.NetworkMode)?.[1];
  if (!joined) return undefined;
  const name = (await sandboxesOf(q, node)).find(({ container }) => container === joined)?.name;
  return (await peerOf(q, node, name, at)) ?? peerOf(q, node, joined, at);
}

/** The container whose network the sidecar joined has started again since the sidecar did. */
export const strandedSidecar = rule(
  'sidecar in an old namespace',
  async (request: Request, sidecar: Peer | undefined): Answer => {
    const owner = sidecar?.wasRunning ? await ownerOf(request, sidecar) : undefined;
    if (!sidecar || !owner) return undefined;
    if (!owner.wasRunning) return stoppedServer(request, owner);
    const startOf = ({ State }: Peer) => parseRfc3339(State.StartedAt) ?? 0;
    // A restart after the request isn't its cause.
    if (startOf(owner) <= startOf(sidecar) || owner.sandbox !== owner.runs.at(-1)) return undefined;
    const { node, name } = sidecar;
    const project = projectOf(sidecar);
    const recreation = project
      ? fixBy(
          request.probe,
          node,
          `${project.command} up -d --no-deps --force-recreate ${project.service}`,
        )
      : await rerun(request, sidecar, {
          drop: (flag) => flag === '--network',
          add: [['--network', `container:${owner.name}`]],
        });
    return cause(
      about(sidecar, 'state', {
        kind: 'network-owner-restarted',
        sidecar: sidecar.label,
        owner: owner.label,
      }),
      [...fixBy(request.probe, node, `docker restart ${name}`), ...recreation],
    );
  },
);

/** A port that is closed in a container, because the sidecar that served it is no longer there. */
export async function absentSidecar(request: Request, owner: Peer, port: number): Answer {
  const sockets = (await sandboxesOf(request.q, owner.node)).flatMap(({ listening }) => listening);
  for (const peer of await peersOf(request, owner.node)) {
    const serves =
      exposes(peer, port) ||
      sockets.some((each) => each.container === peer.Id && each.port === port);
    if (!serves || (await ownerOf(request, peer))?.Id !== owner.Id) continue;
    return peer.wasRunning ? strandedSidecar(request, peer) : stoppedServer(request, peer);
  }
  return undefined;
}
