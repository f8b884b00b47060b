/** The daemon's endpoint for asking which parts of a Dockerfile will not work here (api/build-limits.ts). */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { BUILD_LIMITS, type ApiCall, type BuildLimitsQuestion } from '../../../api/index.ts';
import type { Engine } from '../../../docker/engine/index.ts';
import { buildLimits } from './build-limits.ts'; // deferred

type Texts = Readonly<Record<string, string>>;

const isTexts = (value: unknown): value is Texts =>
  typeof value === 'object' &&
  value !== null &&
  Object.values(value).every((text) => typeof text === 'string');

/** Validates the body, since anyone can send a request. */
function questionOf(text: string): BuildLimitsQuestion | undefined {
  try {
    const { dockerfile, files, args, target, service } = JSON.parse(text) as BuildLimitsQuestion;
    const isGood = typeof dockerfile === 'string' && typeof target === 'string';
    const lists = service ? [service.entries, service.command, service.entrypoint] : [];
    if (!lists.every((list) => Array.isArray(list) && isTexts(list))) return undefined;
    return isGood && isTexts(files) && isTexts(args)
      ? { dockerfile, files, args, target, ...(service && { service }) }
      : undefined;
  } catch {
    return undefined;
  }
}

/** Handles a request to this endpoint; returns false if the request is for any other route. */
export function answerBuildLimits(engine: Engine, call: ApiCall): boolean {
  if (call.path !== BUILD_LIMITS || call.method !== 'POST') return false;
  const question = questionOf(decodeUtf8(call.body));
  if (question) call.json(200, buildLimits(engine, question));
  else
    call.fail({
      status: 400,
      message: 'invalid request body: expected JSON with dockerfile, files, args and target',
    });
  return true;
}
