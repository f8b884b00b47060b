# What is wrong with anchors, or with the number of documents.
from .error import MarkedYAMLError

class ComposerError(MarkedYAMLError):
    pass
