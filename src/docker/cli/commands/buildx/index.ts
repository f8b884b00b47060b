/** `docker buildx` */
import type { Group } from '../../command.ts';
import { buildxBake } from './bake.ts';
import { buildxBuild } from './build.ts';
import { buildxDu, buildxPrune } from './cache.ts';
import { GROUP_FLAGS } from './flags.ts';
import { buildxHistory } from './history.ts';
import { buildxImagetools } from './imagetools.ts';
import { buildxInspect } from './inspect.ts';
import { buildxCreate, buildxRm, buildxStop, buildxUse } from './instances.ts';
import { buildxLs } from './ls.ts';
import { buildxDialStdio, buildxVersion } from './version.ts';
import { buildxDap, buildxPolicy } from './unsimulated.ts';

export const buildxGroup: Group = {
  kind: 'group',
  name: 'buildx',
  summary: 'Docker Buildx',
  long: 'Extended build capabilities with BuildKit',
  isPlugin: true,
  errorMark: 'ERROR: ',
  footer: 'Experimental commands and flags are hidden. Set BUILDX_EXPERIMENTAL=1 to show them.',
  flags: GROUP_FLAGS,
  commands: [
    buildxBake,
    buildxBuild,
    buildxCreate,
    buildxDap,
    buildxDialStdio,
    buildxDu,
    buildxHistory,
    buildxImagetools,
    buildxInspect,
    buildxLs,
    buildxPolicy,
    buildxPrune,
    buildxRm,
    buildxStop,
    buildxUse,
    buildxVersion,
  ],
};
