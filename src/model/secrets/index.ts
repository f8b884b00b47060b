/**
 * The one recognizer of secrets: by their names, by their places in a text, by their files, and by their looks.
 */
export { isKeyFile, isSecretFileName, replaceKeys } from './files.ts';
export { isSecretName, isSetting } from './names.ts';
export { isFlag, replaceByFormat, replaceSecrets } from './places.ts';
export { isKnownWord, looksRandom, unusualWords } from './random.ts';
