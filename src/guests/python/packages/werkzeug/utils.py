# Our own werkzeug.utils, for the parts of its interface that courses use.
import importlib
import re
def secure_filename(filename):
    import unicodedata
    plain = unicodedata.normalize('NFKD', filename).encode('ascii', 'ignore').decode()
    return re.sub(r'[^\w.-]', '', '_'.join(plain.replace('/', ' ').split())).strip('._')
def import_string(import_name):
    name = import_name.replace(':', '.')
    try:
        return importlib.import_module(name)
    except ModuleNotFoundError:
        if '.' not in name:
            raise
    module, _, attribute = name.rpartition('.')
    return getattr(importlib.import_module(module), attribute)
def redirect(location, code=302):
    import flask
    return flask.redirect(location, code)
