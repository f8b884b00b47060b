# What a schema does with unknown keys, and the value that stands for no value.
EXCLUDE, INCLUDE, RAISE = 'exclude', 'include', 'raise'

class _Missing:
    def __bool__(self):
        return False
    def __repr__(self):
        return '<marshmallow.missing>'
missing = _Missing()
