/**
 * One engine's knowledge of the other nodes, for the Gossip view. A real engine exposes this in its debug log
 * and through its diagnostic server (libnetwork `diagnostic/server.go`).
 */
import type { GossipXray, MemberQuery, XrayBelief } from '../../api/index.ts';
import { confirmationsNeeded, type Member, type NetworkDb } from '../../cluster/gossip/index.ts';
import type { System } from './system.ts';

export function gossipXray({ daemon, disk, runtime }: System): GossipXray | undefined {
  const db = daemon?.gossip.tables;
  if (!db) return undefined;
  const { members, prober } = db.memberlist;
  const { latest } = prober;
  return {
    name: db.name,
    address: disk.config.address,
    awareness: prober.awareness,
    beliefs: [
      ...members.values().map((member) => beliefOf(db, member)),
      ...db.lostMembers.filter(({ name }) => !members.has(name)).map((m) => beliefOf(db, m)),
    ],
    probe: latest && {
      address: members.get(latest.node)?.address ?? '',
      startedAt: latest.startedAt,
      endsAt: latest.endsAt,
      helpers: latest.helpers.map(({ address }) => address),
      outcome: latest.outcome,
    },
    networks: db.tables.holdings().map(({ id, entries, tombstones }) => {
      return { id, entries, tombstones, peers: db.peersOf(id).map(({ address }) => address) };
    }),
    at: runtime.now,
    epochUs: disk.config.epochUs,
  };
}

export function findMember({ daemon, disk }: System, query: MemberQuery): Member | undefined {
  const db = daemon?.gossip.tables;
  if (!db) return undefined;
  const { members } = db.memberlist;
  if ('name' in query)
    return members.get(query.name) ?? db.lostMembers.find(({ name }) => name === query.name);
  if (query.address === disk.config.address) return members.get(db.name);
  return [...db.lostMembers, ...members.values()].findLast((m) => m.address === query.address);
}

function beliefOf(db: NetworkDb, { record: _, ...member }: Member): XrayBelief {
  const suspicion = db.memberlist.suspicions.of(member.name);
  return {
    ...member,
    suspicion: suspicion && {
      endsAt: suspicion.endsAt,
      accusers: [...suspicion.accusers],
      needed: 1 + confirmationsNeeded(suspicion.members),
    },
  };
}
