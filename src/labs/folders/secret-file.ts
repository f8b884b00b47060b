/** The secrets in a file that Compose mounts as a secret. */
import { replaceInUrls, type Replace } from './env-file';

/** All of it is secret. A URL and JSON keep their form, so that programs can still read them. */
export function replaceInSecretFile(text: string, name: string, replace: Replace): string {
  const value = text.trim();
  const inValue: Replace = (secret, key) => {
    const isLogin =
      /^[\w+]+:\/\/[^\s?]+$/.test(secret) && replaceInUrls(secret, key, () => '') !== secret;
    return isLogin ? replaceInUrls(secret, key, replace) : replace(secret, key);
  };
  try {
    if (value.startsWith('{')) {
      const change = (key: string, each: unknown) =>
        typeof each === 'string' ? inValue(each, key) : each;
      const json = JSON.stringify(JSON.parse(value, change));
      return json === JSON.stringify(JSON.parse(value)) ? text : text.replace(value, () => json);
    }
  } catch {
    // It only starts like JSON.
  }
  return text.replace(value, () => inValue(value, name));
}
