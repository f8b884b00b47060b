# The object `db`: engines from an application's settings, a session for each of its contexts, and SQLAlchemy's names.
import os
import warnings
import sqlalchemy
import sqlalchemy.orm
from flask import abort, current_app, g, has_app_context
from sqlalchemy._release import installed
from .model import Model, make_base
from .pagination import SelectPagination
from .query import Query
from .session import Session

VERSION = installed('flask_sqlalchemy', '3.1.1')
# Before 3 it needed no context where it was made with its application, and files of SQLite lay beside the code.
IS_OLD = VERSION.startswith(('0.', '1.', '2.'))

def _scope():
    if IS_OLD:
        from threading import get_ident
        return get_ident()
    return id(g._get_current_object())

class SQLAlchemy:
    def __init__(self, app=None, *, metadata=None, session_options=None, query_class=Query, model_class=Model, engine_options=None, add_models_to_shell=True, disable_autonaming=False):
        self.Query, self._engine_options, self._engines, self._shows_models = query_class, engine_options or {}, {}, add_models_to_shell
        options = {'class_': Session, 'query_cls': query_class, **(session_options or {})}
        scope = options.pop('scopefunc', _scope)
        self.session = sqlalchemy.orm.scoped_session(sqlalchemy.orm.sessionmaker(db=self, **options), scope)
        self.Model = make_base(self, model_class, metadata, disable_autonaming)
        self.metadatas = {None: self.Model.metadata}
        if IS_OLD:
            self.app = app
        if app is not None:
            self.init_app(app)
    def __repr__(self):
        if not has_app_context():
            return '<SQLAlchemy>'
        return '<SQLAlchemy %s%s>' % (self.engine.url, ' +%d' % (len(self.engines) - 1) if len(self.engines) > 1 else '')
    def __getattr__(self, name):
        for module in () if name.startswith('_') else (sqlalchemy, sqlalchemy.orm):
            if hasattr(module, name):
                return getattr(module, name)
        raise AttributeError(name)

    def init_app(self, app):
        if 'sqlalchemy' in app.extensions and not IS_OLD:
            raise RuntimeError("A 'SQLAlchemy' instance has already been registered on this Flask app. Import and use that instance instead.")
        app.extensions['sqlalchemy'] = self
        app.teardown_appcontext(lambda error: self.session.remove())
        if self._shows_models:
            app.shell_context_processor(lambda: {'db': self, **{each.class_.__name__: each.class_ for each in self.Model.registry.mappers}})
        if not IS_OLD:
            self._engines[app] = self._made_engines(app)
            return
        self._engines[app] = None
        if not app.config.get('SQLALCHEMY_DATABASE_URI') and not app.config.get('SQLALCHEMY_BINDS'):
            warnings.warn('Neither SQLALCHEMY_DATABASE_URI nor SQLALCHEMY_BINDS is set. Defaulting SQLALCHEMY_DATABASE_URI to "sqlite:///:memory:".')
        app.config.setdefault('SQLALCHEMY_DATABASE_URI', 'sqlite:///:memory:')
    def _made_engines(self, app):
        config = app.config
        for name in ('SQLALCHEMY_RECORD_QUERIES', 'SQLALCHEMY_COMMIT_ON_TEARDOWN')[:1 + IS_OLD]:
            if config.get(name):
                raise NotImplementedError('not simulated: %s of Flask-SQLAlchemy' % name)
        wanted = {key: {**self._engine_options, **(each if isinstance(each, dict) else {'url': each})} for key, each in (config.setdefault('SQLALCHEMY_BINDS', {}) or {}).items()}
        if config.setdefault('SQLALCHEMY_DATABASE_URI', None) is not None:
            wanted[None] = {**self._engine_options, **config.setdefault('SQLALCHEMY_ENGINE_OPTIONS', {}), 'url': config['SQLALCHEMY_DATABASE_URI']}
        if not wanted:
            raise RuntimeError("Either 'SQLALCHEMY_DATABASE_URI' or 'SQLALCHEMY_BINDS' must be set.")
        for key in wanted:
            self._metadata_of(key)
        return {key: self._engine(app, {'echo': config.setdefault('SQLALCHEMY_ECHO', False), **options}) for key, options in wanted.items()}
    def _engine(self, app, options):
        url = sqlalchemy.make_url(options.pop('url'))
        if url.get_backend_name() == 'sqlite' and url.database in (None, '', ':memory:'):
            options.update(poolclass=sqlalchemy.StaticPool, connect_args={**options.get('connect_args', {}), 'check_same_thread': False})
        elif url.get_backend_name() == 'sqlite' and not os.path.isabs(url.database):
            folder = app.root_path if IS_OLD else app.instance_path
            os.makedirs(folder, exist_ok=True)
            url = url.set(database=os.path.join(folder, url.database))
        elif url.get_backend_name() == 'mysql':
            options.setdefault('pool_recycle', 7200)
            url = url.set(query={'charset': 'utf8mb4', **url.query})
        return sqlalchemy.create_engine(url, **options)
    def _app(self):
        if not IS_OLD or has_app_context():
            return current_app._get_current_object()
        if self.app is None:
            raise RuntimeError('No application found. Either work inside a view function or push an application context. See http://flask-sqlalchemy.pocoo.org/contexts/.')
        return self.app
    def _engines_of(self, app):
        if app not in self._engines:
            raise RuntimeError("The current Flask app is not registered with this 'SQLAlchemy' instance. Did you forget to call 'init_app', or did you create multiple 'SQLAlchemy' instances?")
        if self._engines[app] is None:
            self._engines[app] = self._made_engines(app)
        return self._engines[app]
    @property
    def engines(self):
        return self._engines_of(self._app())
    @property
    def engine(self):
        return self.engines[None]
    def get_engine(self, bind_key=None, bind=None, app=None):
        return self._engines_of(app or self._app())[bind_key if isinstance(bind_key, str) else bind]
    @property
    def metadata(self):
        return self.metadatas[None]
    def _metadata_of(self, key):
        if key not in self.metadatas:
            self.metadatas[key] = sqlalchemy.MetaData(naming_convention=self.metadata.naming_convention, info={'bind_key': key})
        return self.metadatas[key]
    def Table(self, name, *items, bind_key=None, **options):
        if items and isinstance(items[0], sqlalchemy.MetaData):
            return sqlalchemy.Table(name, *items, **options)
        return sqlalchemy.Table(name, self._metadata_of(bind_key), *items, **options)

    def _for_binds(self, verb, bind_key='__all__', **old):
        if old and not IS_OLD:
            raise TypeError('SQLAlchemy.%s() got an unexpected keyword argument %r' % (verb, next(iter(old))))
        engines, bind_key = self._engines_of(old.get('app') or self._app()), old.get('bind', bind_key)
        for key in list(self.metadatas) if bind_key == '__all__' else bind_key if isinstance(bind_key, list) else [bind_key]:
            if key not in engines:
                raise sqlalchemy.exc.UnboundExecutionError(("'SQLALCHEMY_DATABASE_URI' config is not set. " if key is None else '') + "Bind key '%s' is not in 'SQLALCHEMY_BINDS' config." % key)
            getattr(self.metadatas[key], verb)(bind=engines[key])
    def create_all(self, *args, **named):
        self._for_binds('create_all', *args, **named)
    def drop_all(self, *args, **named):
        self._for_binds('drop_all', *args, **named)
    def reflect(self, *args, **named):
        self._for_binds('reflect', *args, **named)

    def get_or_404(self, entity, ident, *, description=None, **options):
        found = self.session.get(entity, ident, **options)
        return abort(404, description=description) if found is None else found
    def first_or_404(self, statement, *, description=None):
        found = self.session.execute(statement).scalar()
        return abort(404, description=description) if found is None else found
    def one_or_404(self, statement, *, description=None):
        try:
            return self.session.execute(statement).scalar_one()
        except (sqlalchemy.exc.NoResultFound, sqlalchemy.exc.MultipleResultsFound):
            abort(404, description=description)
    def paginate(self, select, *, page=None, per_page=None, max_per_page=None, error_out=True, count=True):
        return SelectPagination((self.session(), select), page, per_page, max_per_page, error_out, count)
