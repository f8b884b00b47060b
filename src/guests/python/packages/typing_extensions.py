# Our own typing_extensions: typing has the newer names in every version.
from typing import *
from _late import TypeAliasType
from warnings import deprecated
class Buffer:
    pass
class Doc:
    def __init__(self, documentation, /):
        self.documentation = documentation
