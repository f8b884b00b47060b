/** Evidence about a request that no router matched. */
import {
  TRAEFIK_RULES,
  namedIn,
  normalName,
  pinnedClientOf,
  type RouteRefusal,
} from '../../../api/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import type { HttpRequest } from '../http-server.ts';
import type { Options } from './options.ts';
import type { Routes } from './provider.ts';
import { isVersionError, type Workload } from './workloads.ts';

export function isMatch(rule: string, syntax: 2 | 3, request: HttpRequest): boolean {
  const test = TRAEFIK_RULES[syntax](rule);
  return typeof test !== 'string' && test(request);
}

/** Whether a rule was meant for the request. An invalid rule counts if it names the host or the path. */
function isMeantFor(rule: string, { major }: Options, request: HttpRequest): boolean {
  if (typeof TRAEFIK_RULES[major](rule) !== 'string') return isMatch(rule, major, request);
  const host = request.headers['host']?.split(':')[0];
  return rule
    .split(/[^\w./-]+/)
    .some(
      (word) =>
        word === host || (word.length > 1 && request.target.startsWith(word.replace(/^\/?/, '/'))),
    );
}

function rulesOf({ name, labels }: Workload, router?: string): string[] {
  const own = router && namedIn(labels, 'routers').get(router)?.get('rule');
  if (own) return [own];
  const rules = Object.entries(labels).flatMap(([key, rule]) =>
    /^traefik\..*\.rules?$/i.test(key) ? rule : [],
  );
  return rules.length > 0 && !router ? rules : [`Host(\`${normalName(name)}\`)`];
}

function engineRefusal(error: string, { version }: Options): RouteRefusal {
  const pinned = isVersionError(error) && pinnedClientOf('library/traefik', version);
  return pinned
    ? { kind: 'api-too-old', api: pinned.api, replacement: pinned.replacement }
    : { kind: 'no-engine', error };
}

export function* recordUnrouted(request: HttpRequest, routes: Routes, options: Options): Sys<void> {
  const { listed, problems, failure } = routes;
  const isFor = (workload: Workload, router?: string) =>
    rulesOf(workload, router).some((rule) => isMeantFor(rule, options, request));
  let refusal: RouteRefusal | undefined = failure
    ? engineRefusal(failure, options)
    : problems.find(
        ({ kind, workload, router }) =>
          kind !== 'ambiguous-network' &&
          isFor(
            listed.find(({ name }) => name === workload)!,
            router,
          ),
      );
  const { ignored, name = '' } = listed.find((each) => each.ignored && isFor(each)) ?? {};
  if (!refusal && ignored === 'no-task')
    return yield* sys.evidence({ kind: 'route-dropped', service: name });
  if (ignored && ignored !== 'no-task') refusal ??= { kind: ignored, workload: name };
  const { provider, isOpen } = options;
  const host = request.headers['host'] ?? '';
  yield* sys.evidence({ kind: 'no-router', host, path: request.target, provider, isOpen, refusal });
}
