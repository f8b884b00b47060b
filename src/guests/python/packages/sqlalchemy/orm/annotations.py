# Reads `Mapped[Optional[List["Address"]]]`, also where it is a text that names classes which come later.
import builtins
import sys
import typing

class Mapped(typing.Generic[typing.TypeVar('T')]):
    lazy = None
class WriteOnlyMapped(typing.Generic[typing.TypeVar('T')]):
    lazy = 'write_only'
class DynamicMapped(typing.Generic[typing.TypeVar('T')]):
    lazy = 'dynamic'

class _Names(dict):
    """A name that is not there yet stands for itself."""
    def __missing__(self, name):
        return getattr(builtins, name) if hasattr(builtins, name) else type(name, (), {'_comes_later': True})

def _evaluated(annotation, owner):
    text = getattr(annotation, '__forward_arg__', annotation)
    while isinstance(text, str):
        text = eval(text, {}, _Names(vars(sys.modules[owner.__module__])))
    return text

class Annotation:
    """`inner` is the class of one value; `template` a mapped_column() that Annotated carried."""
    is_optional, collection, template, annotated = False, None, None, None
    def __init__(self, annotation, owner):
        annotation = _evaluated(annotation, owner)
        self.wrapper = annotation if annotation is Mapped else typing.get_origin(annotation)
        self.is_mapped = self.wrapper in (Mapped, WriteOnlyMapped, DynamicMapped)
        self.is_class_variable = annotation is typing.ClassVar or self.wrapper is typing.ClassVar
        self._owner, self._given = owner, next(iter(typing.get_args(annotation)), None) if self.is_mapped else annotation
    def read(self, is_relationship):
        inner = self._given
        while True:
            written = getattr(inner, '__forward_arg__', inner)
            if is_relationship and isinstance(written, str) and written.replace('.', '_').isidentifier():
                break
            inner = _evaluated(inner, self._owner)
            origin, arguments = typing.get_origin(inner), typing.get_args(inner)
            if hasattr(inner, '__metadata__'):
                self.annotated, self.template = inner, next((each for each in inner.__metadata__ if hasattr(each, '_field')), None)
                inner = inner.__origin__
            elif type(None) in arguments and origin is not typing.Literal:
                self.is_optional, inner = True, next(each for each in arguments if each is not type(None))
            elif is_relationship and origin in (list, set):
                self.collection, inner = origin, arguments[0]
            else:
                written = inner.__name__ if hasattr(inner, '_comes_later') else inner
                break
        self.inner = written
        return self
