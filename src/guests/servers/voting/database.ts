/** Where the voting application keeps its votes. */
import type { Target } from '../postgres/connection.ts';

export const DATABASE: Target = {
  host: 'db',
  port: 5432,
  user: 'postgres',
  database: 'postgres',
  password: 'postgres',
};
