/** `docker compose`, the plugin (docker/compose: cmd/compose/compose.go). */
import type { Flag, Group } from '../../command.ts';
import { composeAttach } from './attach.ts';
import { composeBuild } from './build.ts';
import { composeCommit } from './commit.ts';
import { composeConfig } from './config.ts';
import { composeCp } from './cp.ts';
import { composeCreate } from './create.ts';
import { composeDown } from './down.ts';
import { composeEvents } from './events.ts';
import { composeExec } from './exec.ts';
import { composeExport } from './export.ts';
import { composeImages } from './images.ts';
import { composeKill } from './kill.ts';
import { composeLogs } from './logs.ts';
import { composeLs } from './ls.ts';
import { composePause } from './pause.ts';
import { composePort } from './port.ts';
import { composePs } from './ps.ts';
import { composePublish } from './publish.ts';
import { composePull } from './pull.ts';
import { composePush } from './push.ts';
import { composeRestart } from './restart.ts';
import { composeRm } from './rm.ts';
import { composeRun } from './run.ts';
import { composeScale } from './scale.ts';
import { composeStart } from './start.ts';
import { composeStats } from './stats.ts';
import { composeStop } from './stop.ts';
import { composeTop } from './top.ts';
import { composeUnpause } from './unpause.ts';
import { composeUp } from './up.ts';
import { composeVersion } from './version.ts';
import { composeVolumes } from './volumes.ts';
import { composeWait } from './wait.ts';
import { composeWatch } from './watch.ts';
import { bridgeGroup } from './bridge.ts';
import { DRY_RUN, withPreset } from './define.ts';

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
