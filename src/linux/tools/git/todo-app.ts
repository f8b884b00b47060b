/** The programs of the reduced to-do app, with the files, texts and variables that Docker's workshop names. */

/** Stores the list in a file, so that volumes have something to persist, or in MySQL if `MYSQL_HOST` is set. */
export const TODO_SERVER = String.raw`const fs = require('fs');
const path = require('path');
const express = require('express');

function fileStore() {
  const place = process.env.TODO_FILE || '/etc/todos/todo.json';
  const list = () => (fs.existsSync(place) ? JSON.parse(fs.readFileSync(place, 'utf8')) : []);
  const write = (items) => fs.writeFileSync(place, JSON.stringify(items));
  fs.mkdirSync(path.dirname(place), { recursive: true });
  return {
    list,
    add: (item) => write([...list(), item]),
    remove: (id) => write(list().filter((item) => item.id !== id)),
  };
}

async function mysqlStore(tries) {
  const host = process.env.MYSQL_HOST;
  const db = require('mysql2/promise').createPool({
    host,
    user: process.env.MYSQL_USER,
    password: process.env.MYSQL_PASSWORD,
    database: process.env.MYSQL_DB,
  });
  try {
    await db.query('CREATE TABLE IF NOT EXISTS todo_items (id varchar(36), name text, completed boolean)');
  } catch (error) {
    if (tries === 0 || !['ECONNREFUSED', 'ENOTFOUND'].includes(error.code)) throw error;
    await new Promise((resolve) => setTimeout(resolve, 2000));
    return mysqlStore(tries - 1);
  }
  console.log('Connected to mysql db at host ' + host);
  return {
    list: async () => (await db.query('SELECT * FROM todo_items'))[0],
    add: (item) => db.query('INSERT INTO todo_items VALUES (?, ?, 0)', [item.id, item.name]),
    remove: (id) => db.query('DELETE FROM todo_items WHERE id = ?', [id]),
  };
}

function serve(store) {
  const app = express();
  app.use(express.json());
  app.use(express.static(path.join(__dirname, 'static')));

  app.get('/items', async (req, res) => res.json(await store.list()));
  app.post('/items', async (req, res) => {
    const ids = (await store.list()).map((item) => Number(item.id));
    const item = { id: String(Math.max(0, ...ids) + 1), name: req.body.name, completed: false };
    await store.add(item);
    res.json(item);
  });
  app.delete('/items/:id', async (req, res) => {
    await store.remove(req.params.id);
    res.sendStatus(200);
  });

  app.listen(3000, () => console.log('Listening on port 3000'));
}

if (process.env.MYSQL_HOST) mysqlStore(15).then(serve);
else serve(fileStore());
`;

export const TODO_CLIENT = String.raw`const EMPTY_TEXT = 'No items yet! Add one above!';
const BUTTON_TEXT = 'Add Item';

const field = document.querySelector('input');
const button = document.querySelector('button');

async function showItems() {
  const items = await (await fetch('/items')).json();
  document.querySelector('p').innerText = items.map((item) => item.name).join('\n') || EMPTY_TEXT;
}

button.textContent = BUTTON_TEXT;
button.onclick = async () => {
  const headers = { 'Content-Type': 'application/json' };
  await fetch('/items', { method: 'POST', headers, body: JSON.stringify({ name: field.value }) });
  field.value = '';
  await showItems();
};
showItems();
`;
