/** The labels of a scene. */
import { localized, t } from '../../../i18n/index.ts';
import { word, type Wording } from '../../../lib/base/index.ts';
import type { SceneNote, UpdateFacts, SceneQuorum } from '../../../model/index.ts';

const UPDATES: Readonly<Record<UpdateFacts['state'], string>> = localized(() => ({
  updating: t`updating`,
  paused: t`update paused`,
  completed: t`updated`,
  rollback_started: t`rolling back`,
  rollback_paused: t`rollback paused`,
  rollback_completed: t`rolled back`,
}));

const inHours = (time: string) =>
  time.replace(/(?<=^-?)\d+s$/, (seconds) =>
    parseInt(seconds) % 3600 === 0 ? `${parseInt(seconds) / 3600}h` : seconds,
  );
const sizeText = (bytes: number) =>
  bytes % 2 ** 30 === 0 ? `${bytes / 2 ** 30}GB` : `${Math.round(bytes / 2 ** 20)}MB`;

const lossText = (percent: number) => t`${percent}% loss`;

const NOTES: Wording<SceneNote> = {
  'wrong-clock': ({ time }) => (time ? t`clock ${inHours(time)}` : t`wrong clock`),
  'disk-full': () => t`disk full`,
  'slow-disk': ({ time }) => (time ? t`slow disk: ${time}` : t`slow disk`),
  'host-port': ({ port }) => t`port ${port}`,
  container: ({ name }) => name,
  reservation: ({ bytes }) => t`reserves ${sizeText(bytes)}`,
  // untranslated: Docker's status
  down: () => 'Down',
  // untranslated: Docker's availability
  drain: () => 'Drain',
  'no-quorum': () => t`no quorum`,
  'no-room': () => t`no node has room`,
  'port-in-use': () => t`port in use`,
  'no-node': () => t`no suitable node`,
  'no-image': () => t`no image`,
  'has-image': () => t`has image`,
  volume: ({ isNew }) => (isNew ? t`new volume` : t`volume`),
  stopped: () => t`stopped`,
  unhealthy: () => t`unhealthy`,
  // translators: a manager's log lacks this many entries
  behind: ({ entries }) => t`${entries} behind`,
  // translators: an exit code
  exit: ({ code }) => t`exit ${code}`,
  version: ({ tag }) => tag,
  update: ({ state }) => UPDATES[state],
  'memory-limit': ({ bytes }) => t`${sizeText(bytes)} memory limit`,
  loss: ({ permille }) => lossText(permille / 10),
  delay: ({ us }) => t`${Math.round(us / 1000)}ms delay`,
  recorded: ({ text }) => text,
};

export function quorumText(quorum: SceneQuorum | null | undefined): string {
  if (!quorum) return t`no quorum`;
  const { reachable, total, hasQuorum, isLeaderCutOff } = quorum;
  if (isLeaderCutOff) return t`leader cut off`;
  return hasQuorum ? t`${reachable}/${total}: quorum` : t`${reachable}/${total}: no quorum`;
}

export const noteText = (note: SceneNote | undefined): string => (note ? word(NOTES, note) : '');

export const isHarmless = (note: SceneNote): boolean =>
  note.kind === 'volume' ? !note.isNew : note.kind === 'drain' || note.kind === 'has-image';
