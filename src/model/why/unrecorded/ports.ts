/** A container that didn't start because its port is taken, on a node that records no evidence. */
import type { Inquiry, Inspected } from '../inquiry.ts';
import { mappingsOf, sandboxesOf } from '../net/peers.ts';
import { refusedPort } from '../net/refusals.ts';
import type { Answer } from '../rule.ts';

export async function takenPort(q: Inquiry, container: Inspected): Answer {
  const { node, Id, State } = container;
  if (!/already (allocated|in use)/.test(State.Error) || (await q.isRecorded(node)))
    return undefined;
  const port = mappingsOf(container).find(({ outer }) =>
    new RegExp(`:${outer}\\b`).test(State.Error),
  )?.outer;
  if (port === undefined) return undefined;
  const other = (await q.containers(node)).find(({ Ports }) =>
    Ports?.some(({ PublicPort }) => PublicPort === port),
  );
  const own = (await sandboxesOf(q, node)).find((sandbox) => !sandbox.container);
  const holder = other
    ? { address: '', port, program: 'docker-proxy', container: other.Id }
    : own?.listening.find((each) => each.port === port);
  const fact = { kind: 'publish-failed', address: '', port, holder } as const;
  return holder && refusedPort(q, node, { container: Id }, fact);
}
