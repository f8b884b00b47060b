import { hostname } from 'node:os';
import express from 'express';
import { openStore } from './store.js';
import { version } from './version.js';

const host = process.env.HOST ?? 'localhost';
const store = await openStore();
const app = express();
app.use(express.json());

app.get('/', (req, res) => {
  res.type('text').send('This is the API of the link board. Try /api/links.\n');
});

app.get('/api/status', (req, res) => {
  res.json({ version, storage: store.name, host: hostname() });
});

app.get('/api/links', async (req, res) => {
  res.json(await store.list());
});

app.post('/api/links', async (req, res) => {
  const { title, url } = req.body ?? {};
  if (!title || !/^https?:\/\/\S+$/.test(url)) {
    return res.status(400).json({ error: 'A link needs a title and an http or https URL.' });
  }
  res.status(201).json(await store.add(String(title), url));
});

app.post('/api/links/:id/vote', async (req, res) => {
  await store.vote(Number(req.params.id) || 0);
  res.sendStatus(204);
});

app.delete('/api/links/:id', async (req, res) => {
  await store.remove(Number(req.params.id) || 0);
  res.sendStatus(204);
});

// Like an export or an upload, this request takes a while.
app.get('/api/slow', (req, res) => {
  setTimeout(() => res.json({ done: true }), 2000);
});

export const server = app.listen(3000, host, (error) => {
  if (error) throw error;
  console.log(`Version ${version} is listening on ${host}:3000`);
});
