/** The cluster volume options of `docker volume create` in Docker 28. */
import type { AddedFlag } from './command-change.ts';

const flag = (name: string, type: AddedFlag['type'], help: string): AddedFlag => ({
  name,
  type,
  help,
  onManagers: true,
});

export const CLUSTER_VOLUME_FLAGS: readonly AddedFlag[] = [
  flag(
    'availability',
    'string',
    'Cluster Volume availability ("active", "pause", "drain") (default "active")',
  ),
  flag('group', 'string', 'Cluster Volume group (cluster volumes)'),
  flag('limit-bytes', 'bytes', 'Minimum size of the Cluster Volume in bytes'),
  flag('required-bytes', 'bytes', 'Maximum size of the Cluster Volume in bytes'),
  flag('scope', 'string', 'Cluster Volume access scope ("single", "multi") (default "single")'),
  flag('secret', 'map', 'Cluster Volume secrets (default map[])'),
  flag(
    'sharing',
    'string',
    'Cluster Volume access sharing ("none", "readonly", "onewriter", "all") (default "none")',
  ),
  flag('topology-preferred', 'list', 'A topology that the Cluster Volume would be preferred in'),
  flag('topology-required', 'list', 'A topology that the Cluster Volume must be accessible from'),
  flag('type', 'string', 'Cluster Volume access type ("mount", "block") (default "block")'),
];
