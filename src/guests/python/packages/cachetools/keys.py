# Keys of a cache, made of a call's arguments.
_NAMED = object()

def hashkey(*args, **kwargs):
    return (*args, _NAMED, *sorted(kwargs.items())) if kwargs else args
def typedkey(*args, **kwargs):
    return (*hashkey(*args, **kwargs), *map(type, args), *(type(kwargs[name]) for name in sorted(kwargs)))
def methodkey(self, *args, **kwargs):
    return hashkey(*args, **kwargs)
def typedmethodkey(self, *args, **kwargs):
    return typedkey(*args, **kwargs)
