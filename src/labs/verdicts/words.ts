/** The text of verdicts. Names are in backticks. */
import { releaseOf } from '../../api/versions';
import { t, translated } from '../../i18n';
import { joinLines, word, type Wording } from '../../lib/base';
import { factText } from '../../model/why';
import type { Reason, Verdict } from './verdict';

const MAX_QUOTED = 160;

function quotable(text: string): string {
  const line = joinLines(text).replaceAll('`', "'").replaceAll('\n', ' ');
  return line.length > MAX_QUOTED ? `${line.slice(0, MAX_QUOTED)}…` : line;
}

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

/** The sentences that explain a verdict; '' if it needs none. */
export function verdictText(verdict: Verdict): string {
  if (verdict.kind === 'earlier') {
    const command = quotable(verdict.command.text);
    return verdict.command.isTemplate
      ? t`This command depends on \`${command}\`, where you need to fill in a value.`
      : t`This command depends on \`${command}\`, which didn't work in Drydock's test.`;
  }
  const reason = verdict.reason ? word(REASONS, verdict.reason) : '';
  return verdict.kind === 'beyond'
    ? `${reason.replace(/`$/, '`.')} ${REAL_MODE[verdict.realMode]()}`
    : reason;
}
