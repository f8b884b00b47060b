# The names of readline. A line is edited by the terminal alone, so there is no history and nothing is completed.
def parse_and_bind(string):
    pass
_completer = None
def set_completer(function=None):
    global _completer
    _completer = function
def get_completer():
    return _completer
