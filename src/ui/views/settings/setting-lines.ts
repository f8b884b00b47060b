/** The words and sizes of the settings on a container or task, one line each. */
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';
import { word, type Wording } from '../../../lib/base/index.ts';
import type { Setting } from '../../../model/host/index.ts';
import { codeWidth, textWidth } from '../../kit/measure-text.ts';

/** Matches settings.css. */
export const SETTING_HEIGHT = 19;
const GAP = 5;
const PADDING = 10;
const MARK = 14;

export interface SettingLine {
  /** Words, and then a value as Docker spells it. Either may be ''. */
  readonly label: string;
  readonly code: string;
  /** Somebody chose the setting, so it is no default. */
  readonly isSet: boolean;
  readonly results?: readonly boolean[];
}

const set = (label: string, code = ''): SettingLine => ({ label, code, isSet: true });
const plain = (label: string, code = ''): SettingLine => ({ label, code, isSet: false });

/** Limits are given in binary units, as `docker stats` prints them. */
function memoryText(bytes: number): string {
  const [size, unit] = bytes >= 2 ** 30 ? [bytes / 2 ** 30, 'GiB'] : [bytes / 2 ** 20, 'MiB'];
  return `${formatNumber(Number(size.toFixed(2)))} ${unit}`;
}

const LINES: Wording<Setting, SettingLine> = {
  variable: ({ text, isDefault }) => (isDefault ? plain(t`default`, text) : set('', text)),
  more: ({ count }) =>
    plain(plural(count, form`${count} more variable`, form`${count} more variables`)),
  'no-variables': () => plain(t`no variables passed in`),
  root: () => plain(t`runs as`, 'root'),
  user: ({ name }) => set(t`runs as`, name),
  privileged: () => set(t`privileged`),
  'cap-add': ({ names }) => set(t`adds capabilities`, names.join(',')),
  'cap-drop': ({ names }) => set(t`drops capabilities`, names.join(',')),
  'read-only': () => set(t`read-only root filesystem`),
  memory: ({ bytes }) => set(t`memory limit`, memoryText(bytes)),
  cpus: ({ count }) => set(t`CPU limit`, formatNumber(count)),
  pids: ({ count }) => set(t`process limit`, formatNumber(count)),
  'reserved-memory': ({ bytes }) => set(t`reserved memory`, memoryText(bytes)),
  'reserved-cpus': ({ count }) => set(t`reserved CPUs`, formatNumber(count)),
  'no-limits': () => plain(t`no memory or CPU limit`),
  'health-check': ({ seconds }) => set(t`health check every ${formatNumber(seconds)} s`),
  probes: ({ results }) => ({ ...plain(t`latest checks`), results }),
  'no-health-check': () => plain(t`no health check`),
  restart: ({ policy }) => (policy === 'no' ? plain : set)(t`restart policy`, policy),
  restarts: ({ count }) => plain(plural(count, form`${count} restart`, form`${count} restarts`)),
  secret: ({ path, name }) => set(name === undefined ? t`secret` : t`secret ${name}`, path),
};

export const linesOf = (settings: readonly Setting[] = []): SettingLine[] =>
  settings.map((setting) => word(LINES, setting));

export const lineWidth = ({ label, code, results = [] }: SettingLine): number =>
  PADDING + textWidth(label) + GAP + codeWidth(code) + MARK * results.length;

/** For screen readers and tooltips. */
export function settingsText(settings: readonly Setting[] | undefined): string {
  const resultText = (hasPassed: boolean) => (hasPassed ? t`passed` : t`failed`);
  return linesOf(settings)
    .map(({ label, code, results = [] }) => [label, code, ...results.map(resultText)].join(' '))
    .map((text) => text.trim())
    .join(', ');
}
