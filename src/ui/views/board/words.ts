/** The names of roles, entry states and beliefs. */
import { inContext, localized, t } from '../../../i18n/index.ts';
import { roleWord } from '../words/terms.ts';
import type { Belief, BoardEntry, RaftNode } from './board.ts';

export const ROLES: Readonly<Record<RaftNode['role'], string>> = localized(() => ({
  leader: t`Leader`,
  follower: t`Follower`,
  candidate: t`Candidate`,
  'pre-candidate': t`Pre-candidate`,
  off: t`Powered off`,
  frozen: t`Frozen`,
  stopped: t`Stopped`,
  deleted: inContext('node')`Deleted`,
  left: inContext('node that left its swarm')`Left`,
  worker: roleWord('worker'),
}));

export const STATE_TEXT: Readonly<Record<BoardEntry['state'], string>> = localized(() => ({
  committed: t`committed`,
  uncommitted: t`not committed`,
  conflict: t`not committed, conflicts with the newest leader’s log`,
}));

export const BELIEFS: Readonly<Record<Belief, string>> = localized(() => ({
  alive: inContext('gossip member')`alive`,
  suspect: inContext('gossip member')`suspect`,
  dead: inContext('gossip member')`dead`,
  left: inContext('gossip member')`left`,
  unknown: inContext('gossip member')`unknown`,
}));
