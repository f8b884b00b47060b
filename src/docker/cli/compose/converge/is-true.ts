/** Boolean environment variables, parsed as Compose does (`utils.StringToBool`). */
export const isTrue = (text = ''): boolean =>
  ['1', 't', 'true', 'y'].includes(text.trim().toLowerCase());
