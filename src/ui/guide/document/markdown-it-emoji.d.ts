/** The part of markdown-it-emoji that is used. Its own types describe another version of markdown-it. */
declare module 'markdown-it-emoji' {
  export function full(parser: unknown, options: { shortcuts: object }): void;
}
