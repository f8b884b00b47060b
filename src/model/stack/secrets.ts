/** Masking of the secrets in commands, labels, options and configuration files, and of their repeats. */
import { isDict } from '../../docker/cli/stack/loader.ts';
import { isFlag, isSecretName, isSetting, replaceSecrets } from '../secrets/index.ts';

export const MASK = 'masked';

/**
 * The start of a block, and the ways in which a shell or a proxy points to a secret instead of spelling it out.
 */
const POINTER = /^([{|>]|\$\$?\(.*|\$\$\{?[A-Z_][A-Z\d_]*\}?|\$http_\w+)$/s;

const isShown = (name: string, value: string) => POINTER.test(value) || isSetting(name, value);

export const isSecret = (name: string, value: string): boolean =>
  isSecretName(name) && !isShown(name, value);

export class Secrets {
  private readonly readable: readonly string[];
  private readonly found = new Set<string>();
  private repeats: RegExp | undefined;

  /** `readable` are words that the stack shows anyway, and needs in order to work. */
  constructor(readable: readonly string[] = []) {
    this.readable = readable;
  }

  /** From now on, also masks `others` and the secrets found so far, wherever they appear as a word. */
  maskRepeats(others: readonly string[], variables: Readonly<Record<string, string>>): void {
    const references = [...this.found].flatMap((value) => value.match(/(?<=\$\{?)\w+/g) ?? []);
    const values = references.flatMap((name) =>
      Object.hasOwn(variables, name) ? variables[name]! : [],
    );
    const all = [...this.found, ...others, ...values];
    // A file indents each line of a block. Short lines, such as braces, are no secret.
    const lines = all.flatMap((value) =>
      value.includes('\n') ? (value.match(/\S.{7,}/g) ?? []) : [],
    );
    const patterns = [...new Set([...all, ...lines])]
      .filter((value) => value.trim() !== '' && !this.readable.includes(value))
      .sort((a, b) => b.length - a.length)
      .map((value) => value.replace(/\W/g, (mark) => (mark < '\x80' ? `\\${mark}` : mark)));
    if (patterns.length > 0)
      this.repeats = new RegExp(
        `(?<=^|[\\s=:'"]|-[puaU])(?:${patterns.join('|')})(?![\\w.-])`,
        'g',
      );
  }

  /** Masks a setting of a stack file: a text, a list of arguments or of `name=value`, or a mapping. */
  maskSetting(value: unknown, name: string): unknown {
    if (Array.isArray(value)) return this.maskList(value, name);
    if (isDict(value)) {
      const maskEntry = ([key, item]: [string, unknown]) =>
        [key, this.maskSetting(item, isSecretName(name) ? name : key)] as const;
      return Object.fromEntries(Object.entries(value).map(maskEntry));
    }
    if (typeof value === 'string') return this.maskNamed(value, name);
    return typeof value === 'number' && isSecretName(name) ? this.mask(String(value), name) : value;
  }

  maskNamed(value: string, name: string): string {
    return isSecretName(name) ? this.mask(value, name) : this.maskText(value);
  }

  maskFile(text: string): string {
    return this.maskText(text, true);
  }

  maskText(text: string, isFile = false): string {
    // A pattern would mask only a phrase's first word, and the rest would no longer be a repeat.
    const maskPhrase = (repeat: string) => (/\s/.test(repeat) ? MASK : repeat);
    const rest = this.repeats ? text.replace(this.repeats, maskPhrase) : text;
    const masked = replaceSecrets(rest, (value, name) => this.mask(value, name), isFile);
    return this.repeats ? masked.replace(this.repeats, MASK) : masked;
  }

  private maskList(items: readonly unknown[], name: string): unknown[] {
    const isCommand = /^(command|entrypoint|test)$/.test(name);
    // A flag such as -a says nothing without its program. This pass only finds the secrets.
    if (isCommand) this.maskText(items.join(' '));
    return items.map((item, i) => {
      const before = String(items[i - 1]);
      if (isFlag(before) && isSecretName(before) && !String(item).startsWith('--'))
        return this.maskSetting(item, before);
      const [, key, value] = /^([\w.-]+)=(.*)$/s.exec(String(item)) ?? [];
      // A shell command can start with an assignment.
      if (key === undefined || (isCommand && !isFlag(key)) || isSecretName(name))
        return this.maskSetting(item, name);
      return `${key}=${this.maskNamed(value!, key)}`;
    });
  }

  private mask(value: string, name: string): string {
    if (isShown(name, value)) return value;
    this.found.add(value);
    return MASK;
  }
}
