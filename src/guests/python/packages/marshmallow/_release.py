# Which release this one was installed as. Many projects pin version 3, whose words differ.
from importlib.metadata import version

VERSION = version('marshmallow')
IS_3 = VERSION < '4'
