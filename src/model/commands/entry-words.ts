/** Labels for Raft log entries. */
import { kindText, roleWord, stateWord } from './terms.ts';
import { inContext, t } from '../../i18n/index.ts';
import type { EntryChange } from '../../api/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';

const ENTRY_WORDS: Wording<EntryChange, readonly string[]> = {
  create: ({ object, name }) => [
    inContext('Raft log entry')`create ${kindText(object)} ${name}`,
    inContext('Raft log entry')`create ${name}`,
  ],
  update: ({ object, name }) => [
    inContext('Raft log entry')`update ${kindText(object)} ${name}`,
    inContext('Raft log entry')`update ${name}`,
  ],
  remove: ({ object, name }) => [
    inContext('Raft log entry')`remove ${kindText(object)} ${name}`,
    inContext('Raft log entry')`remove ${name}`,
  ],
  'update-swarm': () => [inContext('Raft log entry')`update swarm`],
  rollback: ({ name }) => [t`roll back service ${name}`, t`roll back ${name}`],
  promote: ({ name }) => [t`promote ${name}`],
  demote: ({ name }) => [t`demote ${name}`],
  drain: ({ name }) => [inContext('Raft log entry')`drain ${name}`],
  pause: ({ name }) => [inContext('Raft log entry')`pause ${name}`],
  active: ({ name }) => [t`activate ${name}`],
  scale: ({ name, replicas }) => [t`scale ${name} to ${replicas}`, `${name}=${replicas}`],
  image: ({ name, image }) => [
    inContext('Raft log entry')`update ${name} to ${image}`,
    inContext('Raft log entry')`${name} to ${image}`,
    image,
  ],
  label: ({ name, key, value }) => [
    inContext('Raft log entry')`label ${name} ${key}=${value}`,
    inContext('Raft log entry')`label ${key}=${value}`,
    `${key}=${value}`,
    value,
  ],
  leader: () => [t`new leader`],
  'manager-add': ({ name }) => [t`manager ${name} added`, t`${name} added`],
  'manager-update': ({ name }) => [t`manager ${name} moved`, t`${name} moved`],
  'manager-remove': ({ name }) => [t`manager ${name} removed`, t`${name} removed`],
  joins: ({ name, role }) => [t`${name} joins as ${roleWord(role)}`, t`${name} joins`],
  becomes: ({ name, role }) => [t`${name} becomes ${roleWord(role)}`, `${name}: ${roleWord(role)}`],
  task: ({ name, state }) => [`${name} ${stateWord(state)}`, name],
  tasks: ({ service, counts }) => {
    const list = counts
      .map(([state, count]) => inContext('tasks in a state')`${count} ${stateWord(state)}`)
      .join(', ');
    return service === ''
      ? [list]
      : [`${service}: ${list}`, inContext('Raft log entry')`${service} tasks`];
  },
  record: ({ name, state, more }) =>
    more > 0
      ? [t`${name} ${stateWord(state)} and ${more} more`, `${name} ${stateWord(state)}`]
      : [`${name} ${stateWord(state)}`],
  described: ({ names }) => names,
};

/** An entry's labels, longest first. */
export const entryNames = (change: EntryChange): readonly string[] => word(ENTRY_WORDS, change);
