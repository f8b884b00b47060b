/** Icons for lab topics, which tell apart the thumbnails of labs that have similar clusters. */
import { Flag, ListChecks, Siren, Wrench, type LucideIcon } from 'lucide-react';
import { isIncident } from '../../../labs/index.ts';
import type { LabCard } from '../../../labs/built-in/catalog-index.ts';
import { ICONS } from './icons.generated.ts';

function defaultIcon({ kind, path }: LabCard): LucideIcon {
  if (isIncident({ path })) return Siren;
  if (kind === 'project') return Flag;
  if (kind === 'review') return ListChecks;
  return Wrench;
}

export const topicIcon = (lab: LabCard): LucideIcon => ICONS[lab.id] ?? defaultIcon(lab);
