export { english } from '../lib/base';
export { dateLocale, formatList, formatNumber } from './formats';
export { activate, inEnglish, language, localized, onLanguageChange } from './language';
export {
  form,
  inContext,
  partsOf,
  plural,
  t,
  translated,
  translatedClauses,
  translatedSentence,
} from './messages';
export { LANGUAGES, PSEUDO } from './languages';
export { matchLanguage } from './match';
