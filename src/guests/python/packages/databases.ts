/** SQLAlchemy and its extension for Flask, as we have written them. */
import { folderOf, named, type Package } from './entry.ts';

export const DATABASES: readonly Package[] = [
  named(
    'SQLAlchemy',
    '2.0.54',
    1_973_706,
    ['greenlet>=1', 'typing-extensions>=4.6.0'],
    'Database Abstraction Library',
    folderOf('sqlalchemy'),
  ),
  named(
    'Flask-SQLAlchemy',
    '3.1.1',
    24_627,
    ['flask>=2.2.5', 'sqlalchemy>=2.0.16'],
    'Add SQLAlchemy support to your Flask application.',
    folderOf('flask_sqlalchemy'),
  ),
];
