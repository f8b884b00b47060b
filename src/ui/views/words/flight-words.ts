/** The names of messages on the LAN. The names of RPC methods are the same in every language. */
import type { Flight } from '../../../host/index.ts';
import { form, inContext, localized, plural, t } from '../../../i18n/index.ts';

const NAMES: Readonly<Record<string, string>> = localized(() => ({
  // Raft
  append: inContext('message')`append`,
  ack: inContext('message')`ack`,
  refuse: inContext('message')`refuse`,
  heartbeat: inContext('message')`heartbeat`,
  'heartbeat ok': t`heartbeat ok`,
  vote: inContext('message')`vote`,
  'vote yes': t`vote yes`,
  'vote no': t`vote no`,
  'pre-vote': t`pre-vote`,
  'pre-vote yes': t`pre-vote yes`,
  'pre-vote no': t`pre-vote no`,
  // translators: A leader tells its successor to start an election.
  'stand now': t`stand now`,
  snapshot: inContext('message')`snapshot`,
  'health check': t`health check`,
  healthy: inContext('message')`healthy`,
  removed: inContext('message')`removed`,
  'resolve address': t`resolve address`,
  address: inContext('message')`address`,
  // Gossip
  'ping for': t`indirect ping`,
  'ack for': t`forwarded ack`,
  'ping (tcp)': t`TCP ping`,
  'ack (tcp)': t`TCP ack`,
  alive: inContext('message')`alive`,
  suspect: inContext('message')`suspect`,
  dead: inContext('message')`dead`,
  'bulk sync': t`bulk sync`,
  'endpoint news': t`endpoint news`,
  'peer news': t`peer news`,
  // The dispatcher
  session: inContext('message')`session`,
  'session closed': t`session closed`,
  assignments: inContext('message')`assignments`,
  'task states': t`task states`,
  'status ok': t`status ok`,
  refused: inContext('message')`refused`,
}));

/** A message's name and log index, without the count of the other updates in its packet. */
export function flightName({ label }: Pick<Flight, 'label'>): string {
  // Real engines report only how many packets they sent.
  const count = parseInt(label);
  if (/^\d+ packets?$/.test(label))
    return plural(count, form`${count} packet`, form`${count} packets`);
  const [, name = '', index = ''] = /^(.*?)(?:( \d+)| \+\d+)?$/s.exec(label)!;
  return (Object.hasOwn(NAMES, name) ? NAMES[name] : name) + index;
}
