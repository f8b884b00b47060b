/** As Compose reads a variable that switches something (`utils.StringToBool`). */
export const isTrue = (text = ''): boolean =>
  ['1', 't', 'true', 'y'].includes(text.trim().toLowerCase());
