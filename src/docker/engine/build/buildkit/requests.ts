/**
 * Frontend subrequests, which query a Dockerfile instead of building it (buildkit `frontend/subrequests`):
 * `docker build --check` and `--call`. The results are JSON, plus text generated from it.
 */
import { encodeUtf8, toBase64 } from '../../../../lib/base/index.ts';
import { tabulate } from '../../../../lib/go-compat/index.ts';
import type { LineRange } from '../dockerfile/failure.ts';
import type { Argument, Stages } from '../dockerfile/instructions.ts';
import type { Warning } from '../lint/linter.ts';
import type { StagePlan } from './stages.ts';

/**
 * Descriptions of BuildKit's subrequests (queries about a Dockerfile that don't build it), keyed by the name
 * that the client uses.
 */
export const REQUESTS = {
  'frontend.outline': 'List all parameters current build target supports',
  'frontend.targets': 'List all targets current build supports',
  'frontend.lint': 'Lint a Dockerfile',
  'frontend.subrequests.describe': 'List available subrequest types',
} as const;
export type RequestName = keyof typeof REQUESTS;

export const isRequest = (name: string): name is RequestName => Object.hasOwn(REQUESTS, name);

/** The response to a frontend subrequest: the contents of its entries, such as `result.json`, by name. */
export type Answer = ReadonlyMap<string, string>;

function answerOf(json: unknown, text: string, more: readonly [string, string][] = []): Answer {
  const version: [string, string] = ['version', '1.0.0'];
  const parts: [string, string][] = [
    ['result.json', JSON.stringify(json, null, 2)],
    ['result.txt', text],
  ];
  return new Map([...parts, ...more, version]);
}

const sourceOf = (text: string) => toBase64(encodeUtf8(text));

function placeOf(lines: LineRange | undefined) {
  if (!lines) return undefined;
  const [first, last] = lines;
  return { ranges: [{ start: { line: first }, end: { line: last } }] };
}

/** Omits zero-valued fields, like Go's `omitempty`. */
function filled(record: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const isEmpty = (value: unknown) =>
    value === '' || value === false || value === undefined || (Array.isArray(value) && !value[0]);
  return Object.fromEntries(Object.entries(record).filter(([, value]) => !isEmpty(value)));
}

/** Formats rows as a table, like Go's `tabwriter.NewWriter(w, 0, 0, padding, ' ', 0)`. */
const table = (rows: readonly (readonly string[])[], padding: number) =>
  tabulate(rows.map((row) => `${row.join('\t')}\n`).join(''), 0, padding);

export function describeRequests(): Answer {
  const requests = Object.entries(REQUESTS).map(([name, description]) => ({
    name,
    version: '1.0.0',
    type: 'rpc',
    description,
  }));
  const rows = requests.map((r) => [r.name.replace('frontend.', ''), r.version, r.description]);
  return answerOf(requests, table([['NAME', 'VERSION', 'DESCRIPTION'], ...rows], 1));
}

export function listTargets({ stages }: Stages, dockerfile: string): Answer {
  const targets = stages.map(({ name, base, platform, description, lines }, i) =>
    filled({
      name,
      default: i === stages.length - 1,
      description,
      base,
      platform,
      location: placeOf(lines),
    }),
  );
  const rows = stages.map(({ name, description = '' }, i) => {
    const isDefault = i === stages.length - 1;
    const shown = isDefault ? `${name} (default)`.trimStart() : name;
    return [shown, description];
  });
  const text = table([['TARGET', 'DESCRIPTION'], ...rows], 1);
  return answerOf({ targets, sources: [sourceOf(dockerfile)] }, text);
}

export interface LintError {
  readonly message: string;
  readonly lines: LineRange | undefined;
}

export function lintResult(
  warnings: readonly Warning[],
  error: LintError | undefined,
  filename: string,
  dockerfile: string,
): Answer {
  const found = warnings.map(({ rule, why, url, text, lines }) => ({
    ...filled({ ruleName: rule, description: why, url, detail: text }),
    location: placeOf(lines) ?? {},
  }));
  const json = {
    warnings: found.length === 0 ? null : found,
    sources: [{ filename, language: 'Dockerfile', data: sourceOf(dockerfile) }],
    ...(error
      ? { buildError: { message: error.message, location: placeOf(error.lines) ?? {} } }
      : {}),
  };
  const status = found.length > 0 || error ? '1' : '0';
  return answerOf(json, '', [['result.statuscode', status]]);
}

interface Wanted {
  readonly name: string;
  readonly required: boolean;
  readonly lines: LineRange | undefined;
}

/**
 * Lists the parameters, such as build arguments, that the target stage accepts (`docker build --call
 * outline`).
 */
export function outlineTarget(
  target: StagePlan,
  reachable: readonly StagePlan[],
  { metaArgs }: Stages,
  values: ReadonlyMap<string, string>,
  dockerfile: string,
): Answer {
  const args = new Map<string, Argument & { readonly lines: LineRange | undefined }>();
  const declare = (given: readonly Argument[], lines: LineRange | undefined) => {
    for (const arg of given) if (!args.has(arg.key)) args.set(arg.key, { ...arg, lines });
  };
  for (const { args: given, lines } of metaArgs) declare(given, lines);
  const secrets: Wanted[] = [];
  const keys: Wanted[] = [];
  for (const { stage } of reachable)
    for (const instruction of stage.instructions) {
      const { lines } = instruction;
      if (instruction.kind === 'arg') declare(instruction.args, lines);
      if (instruction.kind !== 'run') continue;
      for (const { type, id, source, target: path, required } of instruction.mounts) {
        const name = id || source || path.replace(/^.*\//, '') || 'default';
        if (type === 'secret') secrets.push({ name, required, lines });
        else if (type === 'ssh') keys.push({ name, required, lines });
      }
    }
  const { name, description = '' } = target.stage;
  const list = [...args.values()]
    .toSorted((a, b) => (a.lines?.[0] ?? 0) - (b.lines?.[0] ?? 0))
    .map((arg) => ({ ...arg, value: values.get(arg.key) ?? arg.value ?? '' }));
  const json = filled({
    name,
    description,
    args: list.map((arg) => ({
      name: arg.key,
      ...filled({ description: arg.description, value: arg.value, location: placeOf(arg.lines) }),
    })),
    secrets: secrets.map(wantedJson),
    ssh: keys.map(wantedJson),
    sources: [sourceOf(dockerfile)],
  });
  const head = [['TARGET:', name || '(default)']];
  if (description !== '') head.push(['DESCRIPTION:', description]);
  const shown = list.map((arg) => [arg.key, arg.value, arg.description ?? '']);
  const parts = [
    name === '' && description === '' ? '' : table(head, 1),
    shown.length === 0 ? '' : table([['BUILD ARG', 'VALUE', 'DESCRIPTION'], ...shown], 3),
    wantedTable('SECRET', secrets),
    wantedTable('SSH', keys),
  ];
  return answerOf(json, parts.map((part) => (part === '' ? '' : `${part}\n`)).join(''));
}

const wantedJson = ({ name, required, lines }: Wanted) => ({
  name,
  ...filled({ required, location: placeOf(lines) }),
});

function wantedTable(title: string, wanted: readonly Wanted[]): string {
  if (wanted.length === 0) return '';
  const rows = wanted.map(({ name, required }) => [name, required ? 'true' : '']);
  return table([[title, 'REQUIRED'], ...rows], 3);
}
