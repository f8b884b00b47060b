/** Words that several views share: kinds of objects, their counts, roles and states. */
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';

export { kindText, roleWord, stateWord } from '../../../model/index.ts';

const NAMED: Readonly<Record<string, (name: string) => string>> = {
  container: (name) => t`container ${name}`,
  task: (name) => t`task ${name}`,
  service: (name) => t`service ${name}`,
  image: (name) => t`image ${name}`,
  network: (name) => t`network ${name}`,
  volume: (name) => t`volume ${name}`,
  secret: (name) => t`secret ${name}`,
  config: (name) => t`config ${name}`,
  port: (name) => t`port ${name}`,
  node: (name) => t`node ${name}`,
  // translators: a bind mount
  bind: (name) => t`bind ${name}`,
};

/** "container web" */
export const namedText = (kind: string, name: string): string =>
  NAMED[kind]?.(name) ?? `${kind} ${name}`;

const COUNTS = {
  container: (n) =>
    plural(n, form`${formatNumber(n)} container`, form`${formatNumber(n)} containers`),
  task: (n) => plural(n, form`${formatNumber(n)} task`, form`${formatNumber(n)} tasks`),
  image: (n) => plural(n, form`${formatNumber(n)} image`, form`${formatNumber(n)} images`),
  network: (n) => plural(n, form`${formatNumber(n)} network`, form`${formatNumber(n)} networks`),
  volume: (n) => plural(n, form`${formatNumber(n)} volume`, form`${formatNumber(n)} volumes`),
  mount: (n) => plural(n, form`${formatNumber(n)} mount`, form`${formatNumber(n)} mounts`),
  port: (n) => plural(n, form`${formatNumber(n)} port`, form`${formatNumber(n)} ports`),
  node: (n) => plural(n, form`${formatNumber(n)} node`, form`${formatNumber(n)} nodes`),
  layer: (n) => plural(n, form`${formatNumber(n)} layer`, form`${formatNumber(n)} layers`),
  tag: (n) => plural(n, form`${formatNumber(n)} tag`, form`${formatNumber(n)} tags`),
  replica: (n) => plural(n, form`${formatNumber(n)} replica`, form`${formatNumber(n)} replicas`),
} satisfies Record<string, (count: number) => string>;

/** "3 containers" */
export const countOf = (count: number, kind: keyof typeof COUNTS): string => COUNTS[kind](count);
