/** The system API routes (moby `api/server/router/system`, `session`). */
import { PING_REPORTS_SWARM, BACKFILLS_LEGACY_FIELDS } from '../../../api/versions/index.ts';
import { route, type ApiCall, type Router } from '../../../api/index.ts';
import type { EngineCore } from '../core.ts';
import { diskUsage, systemInfo, systemVersion } from './info.ts';
import { answerPing } from '../../../api/index.ts';
import { queryList } from '../containers/query-list.ts';
import { DEBUG_ROUTES } from './debug.ts';
import { withTotals } from './usage-totals.ts'; // deferred
import { answerListings } from '../containerd/listings.ts'; // deferred
import { infoFor, usageFor } from './versions.ts';

function ping(core: EngineCore, call: ApiCall): void {
  const { builderVersion } = core;
  answerPing(call, {
    ...(builderVersion === '' ? {} : { 'Builder-Version': builderVersion }),
    ...(core.inRelease(PING_REPORTS_SWARM) ? { Swarm: swarmState(core) } : {}),
  });
}

/** The node's swarm status, such as "active/manager" or "inactive". */
function swarmState({ swarm }: EngineCore): string {
  const { LocalNodeState = 'inactive', ControlAvailable = false } = swarm?.status() ?? {};
  if (LocalNodeState !== 'active') return LocalNodeState;
  return `active/${ControlAvailable ? 'manager' : 'worker'}`;
}

function info(core: EngineCore, call: ApiCall): void {
  call.json(200, infoFor(call, systemInfo(core)));
}

function version(core: EngineCore, call: ApiCall): void {
  call.json(200, systemVersion(core));
}

function usage(core: EngineCore, call: ApiCall): void {
  const measured = diskUsage(core);
  const answer = usageFor(call, queryList(call, 'type'), measured);
  if (typeof answer === 'string') call.fail({ status: 400, message: answer });
  else if (call.inRelease(BACKFILLS_LEGACY_FIELDS))
    call.json(200, withTotals(call, core.disk, measured, answer));
  else call.json(200, answer);
}

function events(core: EngineCore, call: ApiCall): void {
  core.events.open(call);
}

export const SYSTEM_ROUTES: Router<EngineCore> = [
  route('GET /_ping', ping),
  route('HEAD /_ping', ping),
  route('GET /info', info),
  route('GET /version', version),
  route('GET /events', events),
  route('GET /system/df', usage),
  route('GET /simulated/containerd', (core, call) => answerListings(core, call)),
  ...DEBUG_ROUTES,
];
