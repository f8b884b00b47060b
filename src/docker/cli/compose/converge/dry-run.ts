/**
 * `--dry-run`: requests that would change the engine get a fake success response, and all others pass through
 * (docker/compose: pkg/api/dryrunclient.go).
 */
import { parseQuery, type ApiRequest } from '../../../../api/index.ts';
import { decodeUtf8, toHex } from '../../../../lib/base/index.ts';
import { sys, type ApiOpened, type Sys, type Syscall } from '../../../../linux/kernel/index.ts';
import { CliError } from '../../errors.ts';
import { line } from '../../invocation.ts';
import { readJson } from '../../json.ts';
import { DRY_RUN_PREFIX } from '../../progress/index.ts';

type Call = Extract<Syscall, { readonly call: 'api' }>;
type Labels = Readonly<Record<string, string>>;

interface Summary {
  readonly Id: string;
  readonly Names: readonly string[];
  readonly Labels: Labels;
}

const READS = ['GET', 'HEAD'];
const HEADERS = { 'Content-Type': 'application/json' };
const STATE = { Status: 'running', Health: { Status: 'healthy' } };

class Rehearsal {
  private readonly created: Summary[] = [];
  private readonly pulled = new Set<string>();
  private readonly commands = new Map<string, { readonly id: string; readonly words: unknown }>();

  *answerAll(requests: readonly ApiRequest[]): Sys<readonly ApiOpened[]> {
    const answers: ApiOpened[] = [];
    for (const request of requests)
      answers.push(yield* this.answer({ call: 'api', request, stream: false }));
    return answers;
  }

  *answer(call: Call): Sys<ApiOpened> {
    const { method, path: full } = call.request;
    const [path = '', query = ''] = full.replace(/^\/v[\d.]+/, '').split('?');
    const [, kind = '', name = '', verb = ''] = path.split('/').map(decodeURIComponent);
    const values = parseQuery(query);
    if (!READS.includes(method)) return yield* this.change(call, kind, name, verb, values);
    if (path === '/containers/json' && this.created.length > 0)
      return yield* this.list(call, values.get('filters') ?? '{}');
    const isMade = this.created.some(({ Id }) => Id === name);
    if (kind === 'containers' && verb === 'json' && isMade)
      return yield* given({ Id: name, Name: name, State: STATE, Config: {}, NetworkSettings: {} });
    if (kind === 'images' && this.pulled.has(name)) return yield* given({ Id: 'dryRunId' });
    return (yield call) as ApiOpened;
  }

  /** Lists the real objects plus those the dry run pretended to create. */
  private *list(call: Call, filters: string): Sys<ApiOpened> {
    const opened = yield* sys.api(call.request);
    const real = readJson<Summary[]>(decodeUtf8(yield* sys.readAll(opened.fd)));
    yield* sys.close(opened.fd);
    const wanted = Object.keys(readJson<{ label?: Labels }>(filters).label ?? {});
    const fits = ({ Labels }: Summary) =>
      wanted.every((text) => {
        const [key = '', value] = text.split('=');
        return value === undefined ? key in Labels : Labels[key] === value;
      });
    return yield* given([...real, ...this.created.filter(fits)]);
  }

  private *change(
    { request }: Call,
    kind: string,
    name: string,
    verb: string,
    query: ReadonlyMap<string, string>,
  ): Sys<ApiOpened> {
    if (request.method === 'DELETE') return yield* given(null);
    if (request.method === 'PUT')
      throw new CliError(` ${DRY_RUN_PREFIX} Could not find the file  in container ${name}`);
    const body = () => readJson<Record<string, unknown>>(decodeUtf8(request.body));
    switch (`${kind} ${verb || name}`) {
      case 'containers create': {
        const id = query.get('name') ?? '';
        this.created.push({ Id: id, Names: [id], Labels: body()['Labels'] as Labels });
        return yield* given({ Id: id, Warnings: [] });
      }
      case 'networks create':
        return yield* given({ Id: body()['Name'] });
      case 'volumes create':
        return yield* given(body());
      case 'images create':
        this.pulled.add(`${query.get('fromImage')}:${query.get('tag')}`);
        return yield* given(undefined);
      case 'images push':
        return yield* given({ status: 'Pushed', progressDetail: { current: 100, total: 100 } });
      case 'containers attach':
        throw new CliError('interactive run is not supported in dry-run mode');
      case 'containers exec': {
        const id = toHex(yield* sys.random(32));
        this.commands.set(id, { id: name, words: body()['Cmd'] });
        return yield* given({ Id: id });
      }
      case 'exec start': {
        const { id, words } = this.commands.get(name)!;
        if (!body()['Detach'])
          throw new CliError('interactive exec is not supported in dry-run mode');
        const shown = (words as readonly string[]).map((word) => JSON.stringify(word)).join(' ');
        yield* line(`${DRY_RUN_PREFIX}Executing command [${shown}] in ${id} (detached mode)`);
        return yield* given(undefined);
      }
      case 'commit ':
        return yield* given({ Id: '' });
      default:
        return yield* given(undefined);
    }
  }
}

/** Fakes a response without contacting the engine. */
function* given(value: unknown): Sys<ApiOpened> {
  const path = `/tmp/compose-dry-run-${toHex(yield* sys.random(8))}`;
  yield* sys.writeFile(path, value === undefined ? '' : `${JSON.stringify(value)}\n`);
  const fd = yield* sys.open(path, { read: true });
  yield* sys.unlink(path);
  return { fd, status: 200, headers: HEADERS, hijacked: false };
}

/** Runs `work` as a dry run: its API calls are intercepted, so that it changes nothing in the engine. */
export function* rehearse<T>(work: Sys<T>): Sys<T> {
  const rehearsal = new Rehearsal();
  let step = work.next();
  while (!step.done) {
    const call = step.value;
    let answer: unknown;
    try {
      if (call.call === 'api') answer = yield* rehearsal.answer(call);
      else if (call.call === 'apis') answer = yield* rehearsal.answerAll(call.requests);
      else answer = yield call;
    } catch (error) {
      step = work.throw(error);
      continue;
    }
    step = work.next(answer);
  }
  return step.value;
}
