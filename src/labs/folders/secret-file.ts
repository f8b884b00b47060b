/** The secrets in a file that Compose mounts as a secret. */
import { looksRandom } from '../../model/secrets/index.ts';
import { protectValue, type Replacer } from './values.ts';

/** All of it is secret. A URL and JSON keep their form, so that programs can still read them. */
export function protectSecretFile(text: string, file: string, replacer: Replacer): string {
  const value = text.trim();
  const isRandom = (part: string) => looksRandom(part, replacer.isPublic);
  const protect = (secret: string, name: string) =>
    protectValue({ name, text: secret, quote: "'", isSecret: true }, replacer);
  const change = (key: string, each: unknown): unknown => {
    if (typeof each === 'string') return protect(each, isRandom(key) ? file : key);
    if (typeof each === 'number') return isRandom(String(each)) ? 0 : each;
    if (typeof each !== 'object' || each === null || Array.isArray(each)) return each;
    return Object.fromEntries(
      Object.entries(each).map(([name, item]) => [
        isRandom(name) ? protect(name, file) : name,
        item,
      ]),
    );
  };
  try {
    if (value.startsWith('{')) {
      const json = JSON.stringify(JSON.parse(value, change));
      // Parsing drops a repeated key, whose value would stay in the text.
      if (json === JSON.stringify(JSON.parse(value)) && !isRandom(value)) return text;
      return text.replace(value, () => json);
    }
  } catch {
    // It only starts like JSON.
  }
  return text.replace(value, () => protect(value, file));
}
