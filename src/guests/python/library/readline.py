# The names of readline. A line is edited by the terminal alone, so there is no history and nothing is completed.
def parse_and_bind(string):
    pass
def set_completer(function=None):
    pass
