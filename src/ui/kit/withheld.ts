/** The sentences that name what the rule for folders left out or changed. */
import { formatList, t } from '../../i18n';

export interface Withheld {
  /** The files that have stand-ins. */
  readonly changed: readonly string[];
  readonly keys: readonly string[];
  readonly archives?: readonly string[];
  readonly ignored?: readonly string[];
}

export function withheldText({ changed, keys, archives = [], ignored = [] }: Withheld): string[] {
  const about = (paths: readonly string[], say: (names: string) => string) =>
    paths.length > 0 ? [say(formatList(paths.toSorted()))] : [];
  return [
    ...about(changed, (names) => t`Stand-ins replace the secrets in ${names}.`),
    ...about(keys, (names) => t`Private keys are left out: ${names}.`),
    ...about(
      archives,
      (names) => t`Archives with secrets or ignored files are left out: ${names}.`,
    ),
    ...about(ignored, (names) => t`What git ignores is left out: ${names}.`),
  ];
}
