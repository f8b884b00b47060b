/**
 * `GET /containers/X/top`: the host's `ps` with the client's options, for one container (moby
 * `daemon/top_unix.go`).
 */
import { isApiError, type ApiCall } from '../../../api/index.ts';
import type { EngineCore } from '../core.ts';
import { psTable, type PsRow } from './ps-columns.ts';
import { readUserNames } from './user-names.ts';

export function openTop(core: EngineCore, call: ApiCall, name: string): void {
  const container = core.container(name);
  if (isApiError(container)) return call.fail(container);
  const { running } = container;
  if (!running) {
    const state = container.restarting
      ? 'restarting, wait until the container is running'
      : 'not running';
    const message = `Container ${container.id} is ${state}`;
    return call.fail({ status: 409, message });
  }
  const table = psTable(call.query.get('ps_args') ?? '-ef');
  if ('message' in table) return call.fail({ status: 500, message: table.message });
  const { columns, pids } = table;
  const users = readUserNames(core.kernel);
  const now = core.runtime.now;
  const rows = core.kernel
    .processes()
    .filter(({ cgroup, pid }) => cgroup === running.cgroup.path && (pids?.includes(pid) ?? true))
    .map((info): PsRow => ({
      info,
      user: users.get(info.uid) ?? String(info.uid),
      startedUnixUs: core.unixUs - (now - info.startedAt),
      runUs: now - info.startedAt,
    }));
  rows.sort((a, b) => a.info.pid - b.info.pid);
  core.containerEvent(container, 'top');
  call.json(200, {
    Processes: rows.map((row) => columns.map((column) => column.value(row))),
    Titles: columns.map((column) => column.title),
  });
}
