/**
 * A placeholder website for checking a node's Internet access: one small page of our own, over plain HTTP.
 * The real site's content is not simulated, and the page says so.
 */
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import type { Segment } from './segment.ts';

/** Hosts that respond with a redirect. */
const MOVED: ReadonlyMap<string, string> = new Map([
  ['google.com', 'http://www.google.com/'],
  ['docker.com', 'https://www.docker.com/'],
  ['www.docker.com', 'https://www.docker.com/'],
  ['github.com', 'https://github.com/'],
  ['www.github.com', 'https://github.com/'],
]);

function pageOf(host: string): string {
  const isExample = /^(www\.)?example\.(com|org|net)$/.test(host);
  const title = isExample ? 'Example Domain' : host;
  const words = isExample
    ? 'This name is kept free for examples.\n<a href="https://www.iana.org/domains/example">More information...</a>'
    : `Drydock: this is a placeholder for ${host}, whose real pages are not simulated.`;
  return `<!doctype html>\n<html>\n<head><title>${title}</title></head>\n<body>\n<h1>${title}</h1>\n<p>${words}</p>\n</body>\n</html>\n`;
}

function answerTo(head: string): { readonly text: string; readonly ends: boolean } {
  const [, method = 'GET', version = '1.0'] = /^([A-Z]+) \S+ HTTP\/(1\.[01])/.exec(head) ?? [];
  const host = (/^host: *([^\s:]*)/im.exec(head)?.[1] ?? '').toLowerCase();
  const ends = version === '1.0' || /^connection: *close/im.test(head);
  const to = MOVED.get(host);
  const body = to === undefined ? pageOf(host) : `<a href="${to}">Moved</a>\n`;
  const lines = [
    to === undefined ? 'HTTP/1.1 200 OK' : 'HTTP/1.1 301 Moved Permanently',
    'Content-Type: text/html; charset=UTF-8',
    ...(to === undefined ? [] : [`Location: ${to}`]),
    `Content-Length: ${encodeUtf8(body).length}`,
    ...(ends ? ['Connection: close'] : []),
  ];
  return { text: `${lines.join('\r\n')}\r\n\r\n${method === 'HEAD' ? '' : body}`, ends };
}

/** The server side of one connection. */
export class SiteConnection {
  private asked = '';
  private sent = 0;
  private isOver = false;

  /** Handles an incoming segment and returns the reply segments. */
  take(segment: Segment): Segment[] {
    if (segment.kind !== 'data' || this.isOver) return [];
    this.asked += decodeUtf8(segment.data);
    const answers: Segment[] = [];
    for (let end = this.asked.indexOf('\r\n\r\n'); end >= 0; end = this.asked.indexOf('\r\n\r\n')) {
      const { text, ends } = answerTo(this.asked.slice(0, end));
      this.asked = this.asked.slice(end + 4);
      answers.push(this.say(encodeUtf8(text), ends));
      if (ends) return answers;
    }
    if (segment.fin) answers.push(this.say(new Uint8Array(0), true));
    return answers;
  }

  private say(data: Uint8Array, fin: boolean): Segment {
    const seq = this.sent;
    this.sent += data.length;
    this.isOver ||= fin;
    return { kind: 'data', seq, data, fin };
  }
}
