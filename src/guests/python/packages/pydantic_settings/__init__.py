# pydantic-settings: models that read secret files, .env files and the environment, in rising priority.
import json
import os
import typing
from pydantic import BaseModel, ConfigDict as SettingsConfigDict

def _existing(paths):
    return [path for path in (paths if isinstance(paths, (list, tuple)) else [paths]) if path and os.path.exists(path)]

def _sources(config):
    for folder in _existing(config.get('secrets_dir')):
        for name in os.listdir(folder):
            path = os.path.join(folder, name)
            if os.path.isfile(path) and os.access(path, os.R_OK):
                with open(path, errors='replace') as file:
                    yield name, file.read().strip()
    for path in _existing(config.get('env_file')):
        for line in open(path, encoding=config.get('env_file_encoding')):
            name, mark, value = line.strip().removeprefix('export ').partition('=')
            if mark and not name.startswith('#'):
                yield name.strip(), value.strip().strip('"\'')
    yield from os.environ.items()

class BaseSettings(BaseModel):
    def __init__(self, /, **data):
        config = dict(type(self).model_config, **{name[1:]: data.pop(name) for name in list(data) if name.startswith('_')})
        fold = str if config.get('case_sensitive') else str.lower
        known = {fold(name): value for name, value in _sources(config) if value or not config.get('env_ignore_empty')}
        for name, info in type(self).model_fields.items():
            variable = fold(info.source or config.get('env_prefix', '') + name)
            if variable in known and name not in data:
                is_json = (typing.get_origin(info.annotation) or info.annotation) in (list, dict, set, tuple)
                data.setdefault(info.source or name, json.loads(known[variable]) if is_json else known[variable])
        BaseModel.__init__(self, **data)
