/** A one-sentence error page for visitors who are denied access. */
import type { FastifyReply } from 'fastify';

const STYLE =
  ':root{color-scheme:light dark}body{display:grid;place-content:center;gap:12px;min-height:90vh;margin:0 24px;' +
  'font:18px/1.5 system-ui,sans-serif;background:light-dark(#fbfaf7,#0e1620);color:light-dark(#14202b,#e8edf2)}' +
  'b{color:light-dark(#b83a14,#ff7a52)}p{margin:0;max-width:44ch}';

/**
 * Responds with a page that shows only `text`. The text is not escaped, so it must never contain user input.
 */
export function turnAway(reply: FastifyReply, status: number, text: string): FastifyReply {
  const head = `<meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Drydock</title>`;
  const page = `<!doctype html><html lang="en">${head}<style>${STYLE}</style><b>Drydock</b><p>${text}</p>`;
  return reply.code(status).type('text/html').send(page);
}
