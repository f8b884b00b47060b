import { readFileSync } from 'node:fs';

const { DB_HOST, POSTGRES_PASSWORD, POSTGRES_PASSWORD_FILE } = process.env;

const NO_SUCH_TABLE = '42P01';
const SCHEMA = `CREATE TABLE IF NOT EXISTS links (
  id serial PRIMARY KEY,
  title text NOT NULL,
  url text NOT NULL,
  votes integer NOT NULL DEFAULT 0
)`;

export const openStore = DB_HOST ? inPostgres : inMemory;

function inMemory() {
  console.log("DB_HOST isn't set, so links are kept in memory until this process ends");
  let links = [
    { id: 1, title: 'Docker docs', url: 'https://docs.docker.com', votes: 2 },
    { id: 2, title: 'The Raft paper', url: 'https://raft.github.io', votes: 1 },
  ];
  let lastId = links.length;
  return {
    name: 'memory',
    list: () => [...links].sort((a, b) => b.votes - a.votes),
    add(title, url) {
      links.push({ id: ++lastId, title, url, votes: 0 });
      return links.at(-1);
    },
    vote(id) {
      for (const link of links) if (link.id === id) link.votes++;
    },
    remove(id) {
      links = links.filter((link) => link.id !== id);
    },
  };
}

async function inPostgres() {
  const { default: pg } = await import('pg');
  const pool = new pg.Pool({
    host: DB_HOST,
    user: process.env.POSTGRES_USER ?? 'postgres',
    database: process.env.POSTGRES_DB,
    password: POSTGRES_PASSWORD_FILE
      ? readFileSync(POSTGRES_PASSWORD_FILE, 'utf8').trim()
      : POSTGRES_PASSWORD,
    connectionTimeoutMillis: 2000,
    query_timeout: 2000,
  });
  pool.on('error', (error) => console.error(`Lost a connection: ${error.message}`));
  async function query(sql, ...values) {
    const result = await pool.query(sql, values).catch(async (error) => {
      if (error.code !== NO_SUCH_TABLE) throw error;
      await pool.query(SCHEMA);
      return pool.query(sql, values);
    });
    return result.rows;
  }

  // If the database isn't ready, this throws, and the process exits.
  await query('SELECT count(*) FROM links');
  console.log(`Connected to PostgreSQL at ${DB_HOST}`);
  return {
    name: 'postgres',
    list: () => query('SELECT * FROM links ORDER BY votes DESC, id'),
    async add(title, url) {
      const sql = 'INSERT INTO links (title, url) VALUES ($1, $2) RETURNING *';
      return (await query(sql, title, url))[0];
    },
    vote: (id) => query('UPDATE links SET votes = votes + 1 WHERE id = $1', id),
    remove: (id) => query('DELETE FROM links WHERE id = $1', id),
  };
}
