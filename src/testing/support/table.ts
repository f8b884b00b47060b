/**
 * The generator of docs/reference/support.md. Each entry comes from a test case, so every listed option is
 * tested.
 */
import { NOTICES, type NoticeName } from '../../api/index.ts';
import { DAEMON_OPTIONS } from '../../sim/node/dockerd/options.ts';
import type { Case, Option, Status } from './cases.ts';
import { DECLARED, declaredName } from './declared.ts';

export type Entry = Case & Option;

const STATUSES: Readonly<Record<Status, readonly [label: string, meaning: string]>> = {
  simulated: ['Simulated', 'A test observes the effect'],
  passed: [
    'Same as the flag',
    'The key sets the same API field as the matching command-line flag. See that flag for the effect',
  ],
  stored: ['Metadata', 'The value is stored and shown. Docker does nothing else with it'],
  notice: [
    'Notice',
    "Drydock accepts the option, and [reports](limits.md#notices) what it doesn't simulate",
  ],
  refused: ['Not simulated', 'The command fails with "not simulated"'],
  fails: [
    'Fails',
    "The command fails with Docker's error, as on a Linux host without the required hardware, plugin or feature",
  ],
  warns: ['Ignored with a warning', 'Docker ignores the option too, and prints the warning'],
  ignored: ['No effect', 'Docker ignores the option too, on a host like the simulated one'],
};

export const entriesOf = (cases: readonly Case[]): Entry[] =>
  cases.flatMap((each) =>
    each.options.map((option) => {
      const name = declaredName(each.scope, option.name);
      if (name === undefined) throw new Error(`${each.scope} has no option ${option.name}`);
      return { ...each, ...option, name };
    }),
  );

/**
 * Lists the flags and keys that have no entry in the support table. If a Compose key has no effect, its entry also
 * covers the keys nested in it.
 */
export function missingFrom(entries: readonly Entry[]): string[] {
  const covers = ({ name, status }: Entry, option: string) =>
    name === option ||
    name.startsWith(`${option}.`) ||
    name.startsWith(`${option} `) ||
    (option.startsWith(`${name}.`) && !['simulated', 'passed', 'stored'].includes(status));
  return [...DECLARED].flatMap(([scope, options]) => {
    const own = entries.filter((entry) => entry.scope === scope);
    return [...options].flatMap((option) =>
      own.some((entry) => covers(entry, option)) ? [] : `${scope}: ${option}`,
    );
  });
}

const noticeText = (text: string, isPartial: boolean) =>
  `${isPartial ? 'Partly simulated. ' : ''}Notice: ${text}`;

function supportOf({ status, notice, expected }: Entry): string {
  if (notice) return noticeText(NOTICES[notice as NoticeName], expected !== '');
  return STATUSES[status][0] + (status === 'ignored' ? `: ${expected}` : '');
}

/** One row per kind of support. An option whose support depends on its value is shown with the tested values. */
function tableOf(entries: readonly Entry[]): string {
  const order = Object.keys(STATUSES);
  const sorted = entries.toSorted((a, b) => order.indexOf(a.status) - order.indexOf(b.status));
  return table(
    sorted.map((entry) => {
      const { name, text } = entry;
      const varies = entries.some(
        (other) => other.name === name && supportOf(other) !== supportOf(entry),
      );
      return [varies ? name.replace(/[\w-]+$/, () => text) : name, supportOf(entry)];
    }),
  );
}

function table(rows: readonly (readonly [option: string, support: string])[]): string {
  const lines = [...new Set(rows.map(([, support]) => support))].map((support) => {
    const names = rows.flatMap(([name, own]) =>
      own === support ? `\`${name.replace('services.*.', '.')}\`` : [],
    );
    return `| ${[...new Set(names)].sort().join(', ')} | ${support} |\n`;
  });
  return `| Options | Support |\n|---|---|\n${lines.join('')}`;
}

export function supportPage(entries: readonly Entry[]): string {
  const sections = [...DECLARED.keys()].map(
    (scope) => `## ${scope}\n\n${tableOf(entries.filter((entry) => entry.scope === scope))}`,
  );
  const others = entries.filter(({ scope }) => !DECLARED.has(scope));
  const daemon = Object.entries(DAEMON_OPTIONS)
    .map(
      ([key, { test, notice }]) =>
        [key, notice ? noticeText(notice, test !== undefined) : 'Simulated'] as const,
    )
    .sort(([, a], [, b]) => Number(b === 'Simulated') - Number(a === 'Simulated'));
  return `# Supported options

This page says what each flag and key does in Drydock. It is generated from the option tests in \`e2e/support\`.

| Support | Meaning |
|---|---|
${Object.values(STATUSES)
  .map((row) => `| ${row.join(' | ')} |`)
  .join('\n')}

- \`docker create\` shares its flags with \`docker run\`.
- \`docker image build\` here means the classic builder, and BuildKit in Docker 20.10. In Docker 28, \`docker build\` runs \`docker buildx build\`.
- A key that starts with a dot belongs to a service: \`.image\` is \`services.*.image\`.
- If support depends on the value, the option is listed with example values.

${sections.join('\n')}
## daemon.json

The same applies to the matching \`dockerd\` flags.

${table(daemon)}
## Selected flags of other commands

${table(others.map((entry) => [`${entry.scope} ${entry.name}`, supportOf(entry)]))}`;
}
