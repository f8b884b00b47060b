/** The docker 20.10 command tree: management commands and the legacy top-level shortcuts. */
import { shortcut, type Command, type Group } from '../command.ts';
import { builderGroup } from './builder/index.ts';
import { buildxGroup } from './buildx/index.ts';
import { buildxBake } from './buildx/bake.ts';
import { completionGroup } from './completion/index.ts';
import { composeGroup } from './compose/index.ts';
import { configGroup } from './config/index.ts';
import { containerGroup } from './container/index.ts';
import { contextGroup } from './context/index.ts';
import { imageGroup } from './image/index.ts';
import { manifestGroup } from './manifest/index.ts';
import { networkGroup } from './network/index.ts';
import { nodeGroup } from './node/index.ts';
import { pluginGroup } from './plugin/index.ts';
import { secretGroup } from './secret/index.ts';
import { serviceGroup } from './service/index.ts';
import { stackGroup } from './stack/index.ts';
import { swarmGroup } from './swarm/index.ts';
import { systemGroup } from './system/index.ts';
import { trustGroup } from './trust/index.ts';
import { volumeGroup } from './volume/index.ts';
import { containerAttach } from './container/attach.ts';
import { containerCommit } from './container/commit.ts';
import { containerCp } from './container/cp.ts';
import { containerCreate } from './container/create.ts';
import { containerDiff } from './container/diff.ts';
import { containerExec } from './container/exec.ts';
import { containerExport } from './container/export.ts';
import { containerKill } from './container/kill.ts';
import { containerLogs } from './container/logs.ts';
import { containerLs } from './container/ls.ts';
import { containerPause } from './container/pause.ts';
import { containerPort } from './container/port.ts';
import { containerRename } from './container/rename.ts';
import { containerRestart } from './container/restart.ts';
import { containerRm } from './container/rm.ts';
import { containerRun } from './container/run.ts';
import { containerStart } from './container/start.ts';
import { containerStats } from './container/stats.ts';
import { containerStop } from './container/stop.ts';
import { containerTop } from './container/top.ts';
import { containerUnpause } from './container/unpause.ts';
import { containerUpdate } from './container/update.ts';
import { containerWait } from './container/wait.ts';
import { imageBuild } from './image/build.ts';
import { imageHistory } from './image/history.ts';
import { imageImport } from './image/import.ts';
import { imageLoad } from './image/load.ts';
import { imageLs } from './image/ls.ts';
import { imagePull } from './image/pull.ts';
import { imagePush } from './image/push.ts';
import { imageRm } from './image/rm.ts';
import { imageSave } from './image/save.ts';
import { imageTag } from './image/tag.ts';
import { systemEvents } from './system/events.ts';
import { systemInfo } from './system/info.ts';
import { checkpoint } from './top/checkpoint.ts';
import { inspect } from './top/inspect.ts';
import { login } from './top/login.ts';
import { logout } from './top/logout.ts';
import { search } from './top/search.ts';
import { version } from './top/version.ts';

const TOP: readonly Command[] = [
  checkpoint,
  inspect,
  login,
  logout,
  search,
  version,
  shortcut('attach', containerAttach),
  shortcut('commit', containerCommit),
  shortcut('cp', containerCp),
  shortcut('create', containerCreate),
  shortcut('diff', containerDiff),
  shortcut('exec', containerExec),
  shortcut('export', containerExport),
  shortcut('kill', containerKill),
  shortcut('logs', containerLogs),
  shortcut('pause', containerPause),
  shortcut('port', containerPort),
  shortcut('rename', containerRename),
  shortcut('restart', containerRestart),
  shortcut('rm', containerRm),
  shortcut('run', containerRun),
  shortcut('start', containerStart),
  shortcut('stats', containerStats),
  shortcut('stop', containerStop),
  shortcut('top', containerTop),
  shortcut('unpause', containerUnpause),
  shortcut('update', containerUpdate),
  shortcut('wait', containerWait),
  shortcut('ps', containerLs),
  shortcut('bake', buildxBake),
  shortcut('build', imageBuild),
  shortcut('history', imageHistory),
  shortcut('import', imageImport),
  shortcut('load', imageLoad),
  shortcut('pull', imagePull),
  shortcut('push', imagePush),
  shortcut('save', imageSave),
  shortcut('tag', imageTag),
  shortcut('images', imageLs),
  shortcut('rmi', imageRm),
  shortcut('events', systemEvents),
  shortcut('info', systemInfo),
];

export const root: Group = {
  kind: 'group',
  name: 'docker',
  summary: 'A self-sufficient runtime for containers',
  commands: [
    builderGroup,
    buildxGroup,
    completionGroup,
    composeGroup,
    configGroup,
    containerGroup,
    contextGroup,
    imageGroup,
    manifestGroup,
    networkGroup,
    nodeGroup,
    pluginGroup,
    secretGroup,
    serviceGroup,
    stackGroup,
    swarmGroup,
    systemGroup,
    trustGroup,
    volumeGroup,
    ...TOP,
  ],
};
