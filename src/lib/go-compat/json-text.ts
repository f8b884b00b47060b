/** JSON output that matches Go's `encoding/json`. Digests are computed over these exact bytes. */

/** Converts JSON.stringify output to Go's escapes: Go has no short forms for `\b` and `\f`. */
function withGoEscapes(json: string): string {
  if (!/\\[bf]|[\u2028\u2029]/.test(json)) return json;
  return json.replace(/\\[^]|[\u2028\u2029]/g, (part) => {
    if (part === '\\b') return '\\u0008';
    if (part === '\\f') return '\\u000c';
    return part.length > 1 ? part : `\\u${part.charCodeAt(0).toString(16)}`;
  });
}

/** Escapes `<`, `>` and `&`, as the encoder does by default. */
export function escapeHtml(text: string): string {
  return text.replace(/[<>&]/g, (ch) => `\\u00${ch.charCodeAt(0).toString(16)}`);
}

/** Encodes a string with HTML escaping turned off. */
export function goJsonString(text: string): string {
  return withGoEscapes(JSON.stringify(text));
}

/** Encodes plain data like Go's `json.Marshal`. Its properties must already be in Go's field order. */
export function goJson(value: unknown): string {
  return escapeHtml(withGoEscapes(JSON.stringify(value)));
}
