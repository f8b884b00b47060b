/** The text of verdicts. Names are in backticks. */
import { releaseOf } from '../../api/versions/index.ts';
import { t, translated } from '../../i18n/index.ts';
import { joinLines, word, type Wording } from '../../lib/base/index.ts';
import { factText } from '../../model/why/index.ts';
import type { Reason, Verdict } from './verdict.ts';

const MAX_QUOTED = 160;

function quotable(text: string): string {
  const line = joinLines(text).replaceAll('`', "'").replaceAll('\n', ' ');
  return line.length > MAX_QUOTED ? `${line.slice(0, MAX_QUOTED)}…` : line;
}

// untranslated: lesson syntax
const INSIDE = '<!-- drydock: in container -->';
// untranslated: lesson syntax
const OUTSIDE = '<!-- drydock: on host -->';

const REASONS: Wording<Reason> = {
  filled(reason) {
    const command = quotable(reason.command);
    return t`This command was tested as \`${command}\`.`;
  },
  leftover: ({ container }) =>
    t`This command worked only after the earlier container \`${container}\` was removed, which had the same name or port.`,
  fact: factText,
  notice: ({ notice }) => `\`${notice.subject}\`: ${translated(notice.text)}`,
  output(reason) {
    const output = quotable(reason.output);
    return t`The command printed: \`${output}\``;
  },
  placeholder: ({ image }) => t`A placeholder runs instead of the app in \`${image}\`.`,
  template: () => t`This command wasn't tested, because you need to fill in a value.`,
  skipped: () => t`This command wasn't tested, because it is optional or an alternative.`,
  asking: () => t`This command waits for input that the lesson doesn't provide.`,
  unfinished: () => t`This command was still running after two minutes.`,
  unread: () => t`This command couldn't be tested, because another program was using the terminal.`,
  unfetched: () =>
    t`This command wasn't tested, because there is no snapshot of the repository. In the browser, you can run it and allow the download from GitHub.`,
  intended: () => t`This command is meant to fail.`,
  'no-failure': () => t`This command is meant to fail, but it succeeded.`,
  excluded: () =>
    t`This command wasn't tested, because the lesson's author marked it to be skipped.`,
  podman: () => t`\`podman\` runs \`docker\` here.`,
  guessed(reason) {
    const command = quotable(reason.opener.text);
    const inside = INSIDE;
    const outside = OUTSIDE;
    return t`The lesson doesn't say where this command runs, so it was tested at the prompt of \`${command}\`. The author can put \`${inside}\` or \`${outside}\` above it.`;
  },
  backslash(reason) {
    const line = quotable(reason.line);
    return t`This command ends before \`${line}\`, because its last line has no backslash.`;
  },
  'old-api': ({ image, api, replacement }) =>
    t`\`${image}\` starts, but only uses Engine API ${api}, which this engine rejects as too old. Use \`${replacement}\`.`,
};

const REAL_MODE = {
  yes: () => t`This feature is available in real mode, which runs Docker Engine.`,
  'with-image': () => t`You can run this in real mode if you add the image.`,
  unknown: () => t`It may work in real mode, depending on the host and the available images.`,
};

export function verdictLabel({ kind }: Verdict, version: string): string {
  const release = releaseOf(version);
  return {
    works: t`Works`,
    fails: t`Fails on Docker ${release}`,
    beyond: t`Beyond Drydock`,
    earlier: t`Needs an earlier command`,
    unknown: t`Can't tell`,
  }[kind];
}

function missingStep({ command: step, lacks }: Verdict & { kind: 'earlier' }): string {
  const outside = OUTSIDE;
  if (!step)
    return t`This command wasn't run, because it belongs in a container that no command of the lesson opens. If it belongs on the node, the author can put \`${outside}\` above it.`;
  const command = quotable(step.text);
  const { node } = step;
  if (lacks === 'prompt')
    return t`This command wasn't run, because it belongs at the prompt of \`${command}\`, which wasn't open.`;
  if (lacks === 'node')
    return t`This command ran on a swarm without \`${node}\`, which didn't join with \`${command}\`.`;
  return step.isTemplate
    ? t`This command depends on \`${command}\`, where you need to fill in a value.`
    : t`This command depends on \`${command}\`, which didn't work in Drydock's test.`;
}

/** The sentences that explain a verdict; '' if it needs none. */
export function verdictText(verdict: Verdict): string {
  if (verdict.kind === 'earlier') return missingStep(verdict);
  const reason = verdict.reason ? word(REASONS, verdict.reason) : '';
  return verdict.kind === 'beyond'
    ? `${reason.replace(/`$/, '`.')} ${REAL_MODE[verdict.realMode]()}`
    : reason;
}
