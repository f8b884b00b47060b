/** Failures that a program expects and handles by itself, such as those of a loop that waits for a server. */
import type { ContainerXray, Evidence, EvidenceOf } from '../../api/index.ts';
import type { Inquiry } from './inquiry.ts';
import { isLoopback, peerOf } from './net/peers.ts';
import { isOvercome } from './net/requests.ts';

/** Docker's default for both the interval and the timeout of a health check. */
const CHECK_NS = 30e9;

export async function isHandled(q: Inquiry, node: string, entry: Evidence): Promise<boolean> {
  const { fact } = entry;
  if (fact.kind === 'request-failed') return isOvercome(q, { ...entry, fact });
  return fact.kind === 'login-refused' && isWaitingLogin(q, node, { ...entry, fact });
}

/** A server records no successful login, so the circumstances have to show that its client only waited. */
async function isWaitingLogin(
  q: Inquiry,
  node: string,
  { fact, at, container, cause }: EvidenceOf<'login-refused'>,
): Promise<boolean> {
  // A health check may ping without a password.
  if (cause === 0 && fact.why === 'no-password') return true;
  const isLocal = fact.peer === '@' || isLoopback(fact.peer);
  const server = isLocal && (await peerOf(q, node, container, at));
  if (!server) return false;
  // An entrypoint creates the users on a temporary server, which has no TCP port.
  const [first] = server.sandbox?.listening ?? [];
  if (first && first.since > at) return true;
  const check = server.Config.Healthcheck;
  if (cause !== 0 || !check) return false;
  const now = (await q.json<ContainerXray>(node, `/xray/containers/${server.Id}`))?.at ?? at;
  return (now - at) * 1000 > (check.Interval || CHECK_NS) + (check.Timeout || CHECK_NS);
}
