# Classes and relationships that are made from the tables which a database has.
from .._absent import no_options
from ..orm import backref, declarative_base, relationship
from ..sql.selectable import ColumnCollection

def _is_secondary(table):
    return len(table.foreign_key_constraints) == 2 and all(each.foreign_keys for each in table.c)

class AutomapBase:
    @classmethod
    def prepare(cls, autoload_with=None, engine=None, reflect=False, schema=None, **options):
        no_options('prepare', options)
        if autoload_with or engine:
            cls.metadata.reflect(autoload_with or engine, schema)
        tables = list(cls.metadata.tables.values())
        made = {each: type(cls)(each.name, (cls,), {'__table__': each, '__module__': __name__}) for each in tables if len(each.primary_key) and not _is_secondary(each)}
        cls.classes = ColumnCollection([(each.__name__, each) for each in made.values()])
        many = lambda table: table.name.lower() + '_collection'
        for table in tables:
            keys = [each for each in table.foreign_key_constraints if each.referred_table in made]
            if _is_secondary(table) and len(keys) == 2:
                one, other = [each.referred_table for each in keys]
                setattr(made[one], many(other), relationship(made[other], table, backref=many(one)))
            for key in {each.referred_table: each for each in keys}.values() if table in made else ():
                cascade = None if all(each.nullable for each in key) else 'all, delete-orphan'
                setattr(made[table], key.referred_table.name.lower(), relationship(made[key.referred_table], foreign_keys=list(key),
                    remote_side=[each.column for each in key.elements], backref=backref(many(table), cascade=cascade)))

def automap_base(**options):
    return declarative_base(cls=AutomapBase, **options)
