# Which release this one was installed as. Projects that pin an older one count on what it lets pass.
from importlib.metadata import version

VERSION = version('PyJWT')
RELEASE = tuple(int(part) for part in VERSION.split('.')[:2])
