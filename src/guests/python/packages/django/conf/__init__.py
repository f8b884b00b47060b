import _unsimulated
import importlib
import os
import time
from ..core.exceptions import ImproperlyConfigured
_PRESETS = {
    'DEBUG': False, 'ALLOWED_HOSTS': [], 'INSTALLED_APPS': [], 'MIDDLEWARE': [], 'TEMPLATES': [], 'DATABASES': {}, 'ROOT_URLCONF': None, 'SECRET_KEY': '',
    'STATIC_URL': None, 'STATIC_ROOT': None, 'STATICFILES_DIRS': [], 'MEDIA_URL': '', 'MEDIA_ROOT': '', 'TIME_ZONE': 'America/Chicago', 'USE_TZ': False, 'USE_I18N': True,
    'LANGUAGE_CODE': 'en-us', 'APPEND_SLASH': True, 'LOGIN_URL': '/accounts/login/', 'LOGIN_REDIRECT_URL': '/accounts/profile/', 'DEFAULT_AUTO_FIELD': 'django.db.models.AutoField', 'LOGGING': {}, 'LOGGING_CONFIG': None,
}
_UNSIMULATED = ('SECURE_', 'SESSION_', 'CSRF_', 'EMAIL_', 'DATA_UPLOAD_', 'FILE_UPLOAD_', 'USE_X_', 'CACHES', 'LOGGING', 'STORAGES', 'STATICFILES_STORAGE',
    'DATABASE_ROUTERS', 'AUTHENTICATION_BACKENDS', 'PASSWORD_HASHERS', 'FORCE_SCRIPT_NAME', 'X_FRAME_OPTIONS', 'PREPEND_WWW', 'TIME_ZONE', 'LANGUAGE_CODE')
def _checked(given):
    _unsimulated.option('django', *[name for name, value in given.items() if name.startswith(_UNSIMULATED) and value and value not in ('UTC', 'en-us')])
    return given
class Settings:
    def __init__(self):
        self._known = None
    def configure(self, **options):
        self._known = dict(_PRESETS, **_checked(options))
    @property
    def configured(self):
        return self._known is not None
    def _load(self):
        name = os.environ.get('DJANGO_SETTINGS_MODULE')
        if not name:
            raise ImproperlyConfigured('Requested settings, but settings are not configured. You must either define the environment variable DJANGO_SETTINGS_MODULE or call settings.configure() before accessing settings.')
        module = importlib.import_module(name)
        self._known = dict(_PRESETS, SETTINGS_MODULE=name, **_checked({key: getattr(module, key) for key in dir(module) if key.isupper()}))
        if not self._known['SECRET_KEY']:
            raise ImproperlyConfigured('The SECRET_KEY setting must not be empty.')
        if self._known['TIME_ZONE']:
            os.environ['TZ'] = self._known['TIME_ZONE']
            time.tzset()
    def __getattr__(self, name):
        if name.startswith('_'):
            raise AttributeError(name)
        if self._known is None:
            self._load()
        if name not in self._known:
            raise AttributeError("'Settings' object has no attribute '%s'" % name)
        return self._known[name]
settings = Settings()
