/** Examples of failed requests of the built-in browser. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';

const API = 'docker run -d --name api -p 3000:80 nginx; sleep 2';
const origin = ['origin', 'http://localhost:8080'] as const;
const preflight = [origin, ['access-control-request-method', 'POST']] as const;
const need = { header: 'Access-Control-Allow-Origin', value: origin[1] };
const url = 'http://localhost:3000/';
const ask = `request:${url}`;

sampledWhyCases(5, [
  {
    name: 'a page calls a container by its name, and another request fails later',
    run: [API, 'curl -s api/links; curl -s localhost:81'],
    ask,
    browsed: { url: 'http://api/links', status: 0 },
    rule: 'container name on the host',
    kinds: ['request-failed', 'name-in-page'],
    says: "`browser` couldn't resolve the name `api`",
  },
  {
    name: 'a response lacks a CORS header',
    run: [],
    ask,
    browsed: { url, status: 200, cors: { headers: [origin], need } },
    rule: 'blocked by CORS',
    kinds: ['cors-blocked', 'cors-header'],
    says: "curl -i -X GET -H 'origin: http://localhost:8080'",
  },
  {
    name: 'the response to a preflight lacks a CORS header',
    run: [],
    ask,
    browsed: { url, status: 204, cors: { headers: preflight, need } },
    rule: 'blocked by CORS',
    kinds: ['cors-blocked', 'preflight-header'],
  },
  {
    name: 'a preflight gets an error status',
    run: [],
    ask,
    browsed: { url, status: 405, cors: { headers: preflight, need: undefined } },
    rule: 'blocked by CORS',
    kinds: ['cors-blocked', 'preflight-status'],
  },
  {
    name: 'a CORS error hides a server error',
    run: [
      'chaos placeholder apps',
      'docker run -d -p 3000:80 myapp:1-drydock-500; sleep 5',
      `curl -s ${url}`,
    ],
    ask,
    browsed: { url, status: 500, cors: { headers: [origin], need } },
    rule: 'version that always fails',
    kinds: ['cors-blocked', 'cors-header', 'server-answered', 'broken-version'],
  },
]);
