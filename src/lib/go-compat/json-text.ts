/** Texts as Go's `encoding/json` writes them. Digests are taken over these very bytes. */

/** What JSON.stringify gives, with Go's longer escapes: it has no short ones for `\b` and `\f`. */
function withGoEscapes(json: string): string {
  if (!/\\[bf]|[\u2028\u2029]/.test(json)) return json;
  return json.replace(/\\[^]|[\u2028\u2029]/g, (part) => {
    if (part === '\\b') return '\\u0008';
    if (part === '\\f') return '\\u000c';
    return part.length > 1 ? part : `\\u${part.charCodeAt(0).toString(16)}`;
  });
}

/** `<`, `>` and `&` as the encoder writes them unless told otherwise. */
export function escapeHtml(text: string): string {
  return text.replace(/[<>&]/g, (ch) => `\\u00${ch.charCodeAt(0).toString(16)}`);
}

/** A string, by an encoder that was told to leave HTML alone. */
export function goJsonString(text: string): string {
  return withGoEscapes(JSON.stringify(text));
}

/** `json.Marshal` of plain data, whose members stand in the order of Go's fields. */
export function goJson(value: unknown): string {
  return escapeHtml(withGoEscapes(JSON.stringify(value)));
}
