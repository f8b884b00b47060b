/** The text of facts about a node's swarm folder. */
import { t } from '../../../i18n/index.ts';
import type { SwarmFileFault } from '../../../api/index.ts';
import type { Values } from '../net/values.ts';

export type Cure = 'repair' | 'rejoin' | 'backup';
type Start = Values<'node' | 'error'> & Pick<SwarmFileFault, 'effect'>;
type File = Values<'path'> & Pick<SwarmFileFault, 'file' | 'problem'> & { cure: Cure };

const EFFECTS: Readonly<Record<Start['effect'], (f: Start) => string>> = {
  inactive: (f) => t`\`${f.node}\` forgot its swarm when Docker started.`,
  pending: (f) => t`\`${f.node}\` can't connect to its swarm's managers.`,
  error: (f) => t`\`${f.node}\` reports \`Swarm: error\`: \`${f.error}\``,
  exit: (f) => t`Docker doesn't start on \`${f.node}\`: \`${f.error}\``,
  panic: (f) => t`Docker panics on \`${f.node}\`: \`${f.error}\``,
  empty: (f) => t`\`${f.node}\` started an empty swarm, without its services, secrets and nodes.`,
};

const PROBLEMS: Readonly<Record<File['problem'], (f: File) => string>> = {
  missing: (f) => t`\`${f.path}\` was missing.`,
  damaged: (f) => t`\`${f.path}\` is damaged.`,
  mismatched: (f) =>
    t`\`${f.path}\` doesn't belong with the folder's other files. One of them is from another node, or from an older copy.`,
  behind: (f) =>
    f.file === 'wal'
      ? t`The Raft log in \`${f.path}\` lacks entries that this manager had acknowledged. It was deleted, or restored from an older copy.`
      : t`\`${f.path}\` lists none of the swarm's current managers.`,
};

const CURES: Readonly<Record<Cure, () => string>> = {
  repair: () => t`This file can be replaced without leaving the swarm.`,
  rejoin: () =>
    t`The other managers still have the swarm's state. While they have a quorum, demote and remove this node, move its swarm folder aside, and join again.`,
  backup: () =>
    t`No running manager has the swarm's state, so restore the whole folder from a backup. A new swarm would have none of the services and secrets.`,
};

export const FOLDER_WORDS = {
  'swarm-start': (f: Start) => EFFECTS[f.effect](f),
  'swarm-file': (f: File) => `${PROBLEMS[f.problem](f)} ${CURES[f.cure]()}`,
  'swarm-id-shared': (f: Values<'node' | 'other' | 'path'>) =>
    t`\`${f.node}\` and \`${f.other}\` have the same node ID, because \`${f.path}\` was copied from one to the other. The copy must leave the swarm and join again.`,
};
