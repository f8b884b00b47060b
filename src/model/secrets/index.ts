/**
 * The one recognizer of secrets: by their names, by their places in a text, by their files, and by their looks.
 */
export { isKeyFile, isSecretFileName, replaceKeys } from './files';
export { isSecretName, isSetting } from './names';
export { isFlag, replaceByFormat, replaceSecrets } from './places';
export { isKnownWord, looksRandom, unusualWords } from './random';
