/** `docker compose`, the plugin (docker/compose: cmd/compose/compose.go). */
import type { Flag, Group } from '../../command';
import { composeAttach } from './attach';
import { composeBuild } from './build';
import { composeCommit } from './commit';
import { composeConfig } from './config';
import { composeCp } from './cp';
import { composeCreate } from './create';
import { composeDown } from './down';
import { composeEvents } from './events';
import { composeExec } from './exec';
import { composeExport } from './export';
import { composeImages } from './images';
import { composeKill } from './kill';
import { composeLogs } from './logs';
import { composeLs } from './ls';
import { composePause } from './pause';
import { composePort } from './port';
import { composePs } from './ps';
import { composePublish } from './publish';
import { composePull } from './pull';
import { composePush } from './push';
import { composeRestart } from './restart';
import { composeRm } from './rm';
import { composeRun } from './run';
import { composeScale } from './scale';
import { composeStart } from './start';
import { composeStats } from './stats';
import { composeStop } from './stop';
import { composeTop } from './top';
import { composeUnpause } from './unpause';
import { composeUp } from './up';
import { composeVersion } from './version';
import { composeVolumes } from './volumes';
import { composeWait } from './wait';
import { composeWatch } from './watch';
import { bridgeGroup } from './bridge';
import { DRY_RUN, withPreset } from './define';

const FLAGS: readonly Flag[] = [
  {
    name: 'all-resources',
    type: 'bool',
    help: 'Include all resources, even those not used by services',
  },
  {
    name: 'ansi',
    type: 'string',
    help: 'Control when to print ANSI control characters ("never"|"always"|"auto")',
    preset: 'auto',
  },
  { name: 'compatibility', type: 'bool', help: 'Run compose in backward compatibility mode' },
  DRY_RUN,
  { name: 'env-file', type: 'stringArray', help: 'Specify an alternate environment file' },
  { name: 'file', short: 'f', type: 'stringArray', help: 'Compose configuration files' },
  {
    name: 'parallel',
    type: 'int',
    help: 'Control max parallelism, -1 for unlimited',
    preset: '-1',
    notice: 'parallel',
  },
  { name: 'profile', type: 'stringArray', help: 'Specify a profile to enable' },
  {
    name: 'progress',
    type: 'string',
    help: 'Set type of progress output (auto, tty, plain, json, quiet)',
  },
  {
    name: 'project-directory',
    type: 'string',
    help:
      'Specify an alternate working directory\n' +
      '(default: the path of the, first specified, Compose file)',
  },
  { name: 'project-name', short: 'p', type: 'string', help: 'Project name' },
  { name: 'workdir', type: 'string', help: 'DEPRECATED', hidden: true },
  { name: 'version', short: 'v', type: 'bool', help: 'Show the version', hidden: true },
  { name: 'no-ansi', type: 'bool', help: 'DEPRECATED', hidden: true },
  { name: 'verbose', type: 'bool', help: 'Show more output', hidden: true, notice: 'clientLog' },
];

export const composeGroup: Group = {
  kind: 'group',
  name: 'compose',
  summary: 'Docker Compose',
  long: 'Define and run multi-container applications with Docker',
  isPlugin: true,
  flags: FLAGS.map(withPreset),
  commands: [
    bridgeGroup,
    composeAttach,
    composeBuild,
    composeCommit,
    composeConfig,
    composeCp,
    composeCreate,
    composeDown,
    composeEvents,
    composeExec,
    composeExport,
    composeImages,
    composeKill,
    composeLogs,
    composeLs,
    composePause,
    composePort,
    composePs,
    composePublish,
    composePull,
    composePush,
    composeRestart,
    composeRm,
    composeRun,
    composeScale,
    composeStart,
    composeStats,
    composeStop,
    composeTop,
    composeUnpause,
    composeUp,
    composeVersion,
    composeVolumes,
    composeWait,
    composeWatch,
  ],
};
