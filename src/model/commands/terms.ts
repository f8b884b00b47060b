/** Kinds of objects, roles and states in the active language. */
import { inContext, localized, t } from '../../i18n/index.ts';

type Words = Readonly<Record<string, string>>;

const KINDS: Words = localized(() => ({
  container: t`container`,
  task: t`task`,
  service: t`service`,
  image: t`image`,
  network: t`network`,
  volume: t`volume`,
  secret: t`secret`,
  config: t`config`,
  port: t`port`,
  node: t`node`,
}));

export const kindText = (kind: string): string => KINDS[kind] ?? kind;

const ROLES: Words = localized(() => ({
  leader: t`leader`,
  manager: t`manager`,
  worker: t`worker`,
  standalone: t`standalone`,
  follower: t`follower`,
  candidate: t`candidate`,
}));

/** A node's role in a swarm or in Raft. */
export const roleWord = (role: string): string => ROLES[role] ?? role;

const STATES: Words = localized(() => ({
  new: t`new`,
  pending: t`pending`,
  assigned: t`assigned`,
  accepted: t`accepted`,
  preparing: t`preparing`,
  ready: t`ready`,
  starting: t`starting`,
  running: t`running`,
  complete: t`complete`,
  failed: t`failed`,
  rejected: t`rejected`,
  shutdown: inContext('task')`shutdown`,
  remove: inContext('task')`remove`,
  deleted: inContext('task')`deleted`,
  orphaned: t`orphaned`,
  created: t`created`,
  paused: t`paused`,
  restarting: t`restarting`,
  removing: t`removing`,
  exited: t`exited`,
  dead: t`dead`,
  healthy: t`healthy`,
  unhealthy: t`unhealthy`,
  stopping: t`stopping`,
  stopped: t`stopped`,
  unknown: t`unknown`,
  down: inContext('node')`down`,
  disconnected: inContext('node')`disconnected`,
  changed: inContext('record')`changed`,
  removed: t`removed`,
  on: inContext('power')`on`,
  off: inContext('power')`off`,
  frozen: t`frozen`,
}));

/** The state of a container, a task, a node or a record, as a picture labels it. */
export const stateWord = (state: string): string => STATES[state] ?? state;
