/** Icons for lab topics, which tell apart the thumbnails of labs that have similar clusters. */
import {
  Activity,
  ArrowDownUp,
  Boxes,
  CircleArrowUp,
  CloudUpload,
  Container,
  Copy,
  Cpu,
  Cylinder,
  FileCode,
  Flag,
  HeartPulse,
  KeyRound,
  Layers,
  LifeBuoy,
  ListChecks,
  Lock,
  MapPin,
  Network,
  Plug,
  Power,
  RefreshCw,
  Scissors,
  ScrollText,
  Server,
  Siren,
  Split,
  Undo2,
  Unplug,
  Vote,
  Wrench,
  Zap,
  type LucideIcon,
} from 'lucide-react';
import { isIncident } from '../../../labs';
import type { LabCard } from '../../../labs/catalog-index';

const TOPICS: readonly (readonly [RegExp, LucideIcon])[] = [
  [/rollback/, Undo2],
  [/rolling|update|restart|reboot/, RefreshCw],
  [/upgrade/, CircleArrowUp],
  [/health/, HeartPulse],
  [/secret|password/, KeyRound],
  [/tls|remote/, Lock],
  [/\blogs\b|log replication/, ScrollText],
  [/volume|mount/, Cylinder],
  [/registry|push/, CloudUpload],
  [/cache/, Zap],
  [/multi-stage/, Scissors],
  [/copy-on-write/, Copy],
  [/dockerfile|linuxkit/, FileCode],
  [/layer|image/, Layers],
  [/compose|stack|kubernetes/, Boxes],
  [/placement|constraint|schedul|global|drain/, MapPin],
  [/canary|proxy/, Split],
  [/mesh|load balanc/, ArrowDownUp],
  [/\bports?\b/, Plug],
  [/partition/, Unplug],
  [/network|dns|discovery/, Network],
  [/recovery/, LifeBuoy],
  [/availability|failure|fault/, Power],
  [/raft|quorum|manager|election/, Vote],
  [/gossip/, Activity],
  [/process|isolation|namespace|cgroup|runc|runtime/, Cpu],
  [/service|replica|desired state/, Copy],
  [/swarm/, Server],
  [/container/, Container],
];

/** The icon for the topic at the start of the lab's title, or else for its other words or its keywords. */
export function topicIcon({ kind, title, keywords, path }: LabCard): LucideIcon {
  if (isIncident({ path })) return Siren;
  if (kind === 'project') return Flag;
  if (kind === 'review') return ListChecks;
  const icons = [title.split(':')[0]!, title, ...keywords].map(
    (text) => TOPICS.find(([pattern]) => pattern.test(text.toLowerCase()))?.[1],
  );
  return icons.find((icon) => icon !== undefined) ?? Wrench;
}
