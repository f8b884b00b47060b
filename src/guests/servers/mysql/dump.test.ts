import { expect, test } from 'vitest';
import { DatabaseMachine } from '../testdata/database-machine.ts';
import { mysqldump } from './dump.ts';
import scripts from './testdata/scripts.json' with { type: 'json' };

const machine = (env: Readonly<Record<string, string>>) =>
  new DatabaseMachine(
    'mysqld',
    '/var/lib/mysql',
    env,
    ['mysql', 'shop'],
    [['mysqldump', mysqldump]],
  );

test('a dump is dumped again as MariaDB wrote it', () => {
  const { text } = scripts.find(({ name }) => name === 'a dump')!;
  const dump = text.slice(0, text.indexOf('\n', text.indexOf('-- Dump completed')) + 1);
  const own = machine({ MARIADB_VERSION: '1:10.11.19+maria~deb12' });
  expect(own.run('mysql', ['shop'], dump)).toEqual({ out: '', err: '', code: 0 });
  const said = own.run('mysqldump', ['shop']);
  expect(said.err).toBe('');
  // The time, Debian's build in the place of the image's, and comments of tables, which nobody keeps.
  const plain = (whole: string) =>
    whole.replace(/(completed on|Server version).*| COMMENT='\w+'/g, '$1');
  expect(plain(said.out)).toBe(plain(dump));
});

test('whole databases come back from a dump of MySQL', () => {
  const own = machine({ MYSQL_VERSION: '8.0.35' });
  const made = `create table shop.pets (id int primary key auto_increment, name varchar(9), n decimal(5,2));
insert into shop.pets (name, n) values ('it''s', 1.5), (null, -2);
create view shop.names as select name from shop.pets;`;
  expect(own.run('mysql', [], made).err).toBe('');
  const { out, err } = own.run('mysqldump', [
    '-uroot',
    '--databases',
    'shop',
    '--single-transaction',
  ]);
  expect(err).toBe('');
  expect(out).toContain("INSERT INTO `pets` VALUES (1,'it\\'s',1.50),(2,NULL,-2.00);");
  own.run('mysql', ['-e', 'drop database shop']);
  expect(own.run('mysql', [], out).err).toBe('');
  expect(own.run('mysql', ['-N', '-e', 'select name from shop.names']).out).toBe("it's\nNULL\n");
});
