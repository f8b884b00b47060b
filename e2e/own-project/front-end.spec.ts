/** Browser test: a bundled React app runs in the built-in browser, and its requests stay in the cluster. */
import { expect, test } from '@playwright/test';
import { dropFolder } from '../helpers/folder-drop.ts';
import { openPage, speed, type } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const project = (outside: string) => ({
  'compose.yaml': `services:
  web: { build: ., ports: ['8080:80'] }
  api: { image: 'node:20-alpine', command: node /api.js, volumes: ['./api.js:/api.js'], ports: ['3000:3000'] }`,
  Dockerfile: `FROM node:20-alpine AS build
WORKDIR /app
COPY . .
RUN npm install && VITE_API=http://localhost:3000 npx vite build
FROM nginx
COPY --from=build /app/dist /usr/share/nginx/html`,
  'api.js': `require('http').createServer((request, response) => {
  if (request.url !== '/private') response.setHeader('Access-Control-Allow-Origin', 'http://localhost:8080');
  response.setHeader('Access-Control-Allow-Headers', 'content-type');
  request.pipe(response);
}).listen(3000);`,
  'package.json': JSON.stringify({
    dependencies: {
      vite: '5',
      react: '18',
      'react-dom': '18',
      'react-router-dom': '6',
      axios: '1',
    },
  }),
  'index.html':
    '<head></head><div id="root"></div><script type="module" src="/src/main.tsx"></script>',
  'public/hello.txt': 'Hello from nginx',
  'src/logo.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"/>',
  'src/app.module.css': '.title { color: rgb(1, 2, 3) }',
  'src/main.tsx': `import axios from 'axios';
import { useState } from 'react';
import { createRoot } from 'react-dom/client';
import { BrowserRouter, Link, Route, Routes } from 'react-router-dom';
import styles from './app.module.css';
import logo from './logo.svg';
const api: string = import.meta.env.VITE_API;
const get = (url: string) => fetch(url).then((response) => response.text());
const calls = {
  relative: () => get('/hello.txt'),
  post: () => axios.post(api, { name: "Zoë's" }).then(({ data }) => data.name),
  origin: async () => location.href,
  cors: () => get(api + '/private'),
  service: () => get('http://api:3000/'),
  outside: () => get('${outside}'),
};
function Calls() {
  const [text, show] = useState('');
  const buttons = Object.entries(calls).map(([name, call]) => <button onClick={() => call().catch(String).then(show)}>{name}</button>);
  return <>{buttons}<img src={logo} /><a onClick={() => logo.missing()}>bug</a><h1 className={styles.title}>{text}</h1></>;
}
createRoot(document.getElementById('root')!).render(
  <BrowserRouter><Routes>
    <Route path="/" element={<Link to="/calls">Start</Link>} />
    <Route path="/calls" element={<Calls />} />
  </Routes></BrowserRouter>,
);`,
});

test('a React app calls its API in the cluster, and nothing outside', async ({ page, baseURL }) => {
  const responses: string[] = [];
  page.on('response', (response) => responses.push(response.url()));
  await openPage(page, '/?nodes=1');
  await dropFolder(page, 'shop', project(`${baseURL}/outside`));
  await speed(page, 'max');
  await type(page, 'node1', 'cd shop; docker compose up -d; echo code $?; sleep 2; cd', 'code 0');
  await speed(page, '1×');
  await page.getByTitle('Open port 8080 of node1').first().click();
  const app = page.frameLocator('.web iframe');
  await app.getByRole('link', { name: 'Start' }).click();
  await expect(page.getByRole('textbox', { name: 'Address' })).toHaveValue(
    'http://localhost:8080/calls',
  );
  await expect(app.locator('img')).toHaveJSProperty('naturalWidth', 7);
  const result = app.locator('h1');
  const note = page.locator('.web-console li:last-child');
  await expect(result).toHaveCSS('color', 'rgb(1, 2, 3)');
  await expect(note).toHaveCount(0);
  for (const [name, where, text] of [
    ['relative', result, 'Hello from nginx'],
    ['post', result, "Zoë's"],
    ['origin', result, 'http://localhost:8080/calls'],
    ['cors', note, 'blocked by CORS'],
    ['service', note, 'net::ERR_NAME_NOT_RESOLVED'],
    ['outside', note, 'net::ERR_CONNECTION_REFUSED'],
  ] as const) {
    await app.getByRole('button', { name }).click();
    await expect(where).toContainText(text);
  }
  await expect(result).toHaveText('TypeError: Failed to fetch');
  await app.getByText('bug').click();
  await expect(note).toContainText(
    /Uncaught TypeError: .*missing is not a function.*src\/main\.tsx:20/,
  );
  const lookup = page.locator('.web-console li', { hasText: 'http://api:3000/' });
  await lookup.getByRole('button', { name: 'Why?' }).click();
  await expect(page.locator('.why-chain')).toContainText('scripts run in the browser');
  expect(responses.filter((url) => /\/outside$|hello\.txt|logo-|:3000/.test(url))).toEqual([]);
});
