// Raw HTTP exchanges over a Unix socket, and the format of their responses in a recording. Used by
// record-api.mjs.
import net from 'node:net';
const sleep = (ms) => new Promise((r) => setTimeout(r, ms));

/**
 * Sends one request on a new connection. Returns {status, reason, headers: [[name, value]], body: Buffer,
 * framing, cut}.
 */
export function http(
  sock,
  { method, path, headers = {}, body },
  { stdin, take, ms, rawMethodLine } = {},
) {
  return new Promise((resolve, reject) => {
    const s = net.createConnection({ path: sock, allowHalfOpen: true });
    const out = [];
    let buf = Buffer.alloc(0),
      head = null,
      done = false,
      cut = false,
      framing = 'none',
      left = 0;
    const finish = () => {
      if (done) return;
      done = true;
      clearTimeout(t1);
      s.destroy();
      if (!head) return reject(new Error('no answer'));
      resolve({ ...head, body: Buffer.concat(out), framing, ...(cut ? { cut } : {}) });
    };
    const t1 = setTimeout(() => {
      cut = true;
      finish();
    }, ms || 90000);
    s.on('error', (e) => {
      if (head) finish();
      else {
        clearTimeout(t1);
        reject(e);
      }
    });
    s.on('end', finish);
    s.on('close', finish);
    s.on('connect', () => {
      let h = `${rawMethodLine || `${method} ${path} HTTP/1.1`}\r\nHost: docker\r\n`;
      for (const [k, v] of Object.entries(headers)) h += `${k}: ${v}\r\n`;
      if (body && !('Content-Length' in headers)) h += `Content-Length: ${body.length}\r\n`;
      else if (!body && ['POST', 'PUT'].includes(method) && headers.Upgrade === undefined)
        h += 'Content-Length: 0\r\n';
      s.write(h + '\r\n');
      if (body) s.write(body);
    });
    const enough = () => {
      if (!take) return;
      const n = take.frames
        ? frames(Buffer.concat(out)).length
        : Buffer.concat(out).toString().split('\n').length - 1;
      if (n >= (take.frames || take.lines)) {
        cut = true;
        finish();
      }
    };
    s.on('data', (b) => {
      if (done) return;
      buf = Buffer.concat([buf, b]);
      while (!done) {
        if (!head) {
          const e = buf.indexOf('\r\n\r\n');
          if (e < 0) return;
          const l = buf.subarray(0, e).toString('latin1').split('\r\n');
          buf = buf.subarray(e + 4);
          const m = /^HTTP\/1\.[01] (\d+) ?(.*)$/.exec(l[0]);
          if (+m[1] === 100) continue;
          head = {
            status: +m[1],
            reason: m[2],
            headers: l.slice(1).map((x) => {
              const k = x.indexOf(':');
              return [x.slice(0, k), x.slice(k + 1).trim()];
            }),
          };
          const get = (n) => head.headers.find(([k]) => k.toLowerCase() === n)?.[1];
          if (
            head.status === 101 ||
            (head.status === 200 &&
              /raw-stream/.test(get('content-type') || '') &&
              !get('transfer-encoding') &&
              !get('content-length'))
          ) {
            framing = 'hijacked';
            void (async () => {
              for (const x of stdin || []) {
                if (typeof x === 'number') await sleep(x);
                else if (!done) s.write(x);
              }
              if (stdin && !done) s.end();
            })();
          } else if (method === 'HEAD' || head.status === 204 || head.status === 304) {
            framing = get('content-length') !== undefined ? 'length' : 'none';
            return finish();
          } else if (/chunked/i.test(get('transfer-encoding') || '')) framing = 'chunked';
          else if (get('content-length') !== undefined) {
            framing = 'length';
            left = +get('content-length');
            if (!left) return finish();
          } else framing = 'close';
        }
        if (!buf.length) return;
        if (framing === 'chunked') {
          const e = buf.indexOf('\r\n');
          if (e < 0) return;
          const n = parseInt(buf.subarray(0, e).toString(), 16);
          if (buf.length < e + 2 + n + 2) return;
          if (n) out.push(buf.subarray(e + 2, e + 2 + n));
          buf = buf.subarray(e + 4 + n);
          if (!n) return finish();
          enough();
        } else if (framing === 'length') {
          out.push(buf);
          left -= buf.length;
          buf = Buffer.alloc(0);
          if (left <= 0) return finish();
        } else {
          out.push(buf);
          buf = Buffer.alloc(0);
          enough();
        }
      }
    });
  });
}
export function frames(b) {
  const r = [];
  let i = 0;
  while (i + 8 <= b.length && b[i] <= 3 && !b[i + 1] && !b[i + 2] && !b[i + 3]) {
    const n = b.readUInt32BE(i + 4);
    if (i + 8 + n > b.length) break;
    r.push({ stream: b[i], text: b.subarray(i + 8, i + 8 + n).toString() });
    i += 8 + n;
  }
  if (i < b.length) r.push({ rest: b.subarray(i).toString('base64') });
  return r;
}
export function tarList(b) {
  const r = [];
  let i = 0,
    pax = {};
  const str = (o, n) => {
    const x = b.subarray(o, o + n);
    const z = x.indexOf(0);
    return x.subarray(0, z < 0 ? n : z).toString();
  };
  const oct = (o, n) => parseInt(str(o, n).trim() || '0', 8);
  while (i + 512 <= b.length) {
    if (!b[i]) {
      i += 512;
      continue;
    }
    const size = oct(i + 124, 12),
      type = String.fromCharCode(b[i + 156] || 48);
    const data = b.subarray(i + 512, i + 512 + size);
    if (type === 'x' || type === 'g') {
      const t = data.toString();
      let p = 0;
      while (p < t.length) {
        const sp = t.indexOf(' ', p);
        const n = +t.slice(p, sp);
        const kv = t.slice(sp + 1, p + n - 1);
        const e = kv.indexOf('=');
        pax[kv.slice(0, e)] = kv.slice(e + 1);
        p += n;
        if (!n) break;
      }
    } else {
      const pre = b.subarray(i + 257, i + 262).toString() === 'ustar' ? str(i + 345, 155) : '';
      const o = {
        name: pax.path || (pre ? pre + '/' : '') + str(i, 100),
        type,
        mode: (oct(i + 100, 8) & 0o7777).toString(8),
        uid: oct(i + 108, 8),
        gid: oct(i + 116, 8),
        size,
      };
      const ln = pax.linkpath || str(i + 157, 100);
      if (ln) o.link = ln;
      if (type === '0' && size <= 2000) {
        const t = data.toString();
        if (!t.includes('\ufffd') && !t.includes('\0')) o.text = t;
      }
      r.push(o);
      pax = {};
    }
    i += 512 + Math.ceil(size / 512) * 512;
  }
  return r;
}
/** Converts the result of http() to the "response" field of a recorded step. */
export function answer(r, step) {
  const drop = ['date', 'content-length', 'transfer-encoding'];
  const headers = {};
  for (const [k, v] of r.headers) if (!drop.includes(k.toLowerCase())) headers[k] = v;
  const o = {
    status: r.status,
    reason: r.reason,
    headers,
    framing: r.framing,
    ...(r.cut ? { cut: true } : {}),
  };
  if (!r.body.length) return o;
  const text = r.body.toString();
  const as = (r.status < 400 && step.as) || 'auto';
  if (as === 'frames') o.frames = frames(r.body);
  else if (as === 'tar') {
    o.tar = tarList(r.body);
    if (!o.tar.length) o.text = text;
  } else if (as === 'bytes') o.bytes = r.body.length;
  else if (as === 'ndjson') {
    o.ndjson = text
      .split(/\r?\n/)
      .filter(Boolean)
      .map((l) => {
        try {
          return JSON.parse(l);
        } catch {
          return l;
        }
      });
    o.eol = text.endsWith('\r\n') ? '\r\n' : text.endsWith('\n') ? '\n' : '';
  } else if (as === 'text') o.text = text;
  else {
    try {
      o.body = JSON.parse(text);
      o.newline = text.endsWith('\n');
    } catch {
      if (text.includes('\ufffd') || text.includes('\0')) o.base64 = r.body.toString('base64');
      else o.text = text;
    }
  }
  return o;
}
/** Extracts a value from a recorded response, so that a step can save it for later steps. */
export function pick(o, p) {
  // The path is `$.a.b[0].c` for a field of the body, `%Header-Name` for a header, or `*` for the raw body.
  if (p.startsWith('%')) return o.headers[p.slice(1)];
  let v = o.ndjson || o.body;
  for (const m of p.matchAll(/\.([A-Za-z0-9_-]+)|\[(-?\d+)\]|\[\?([A-Za-z]+)=([^\]]+)\]/g))
    v =
      m[1] !== undefined
        ? v?.[m[1]]
        : m[2] !== undefined
          ? v?.at(+m[2])
          : v?.find((x) => String(x[m[3]]) === m[4]);
  return v;
}
