# Places in a YAML text, and the errors that point at them.
class Mark:
    def __init__(self, name, index, line, column, buffer=None):
        self.name, self.index, self.line, self.column, self.buffer = name, index, line, column, buffer
    def get_snippet(self, indent=4, max_length=75):
        if self.buffer is None:
            return None
        before = self.buffer[self.buffer.rfind('\n', 0, self.index) + 1:self.index]
        after = self.buffer[self.index:].partition('\n')[0].rstrip('\r')
        room = (max_length - 2) // 2
        if len(before) > room:
            before = ' ... ' + before[4 - room:]
        if len(after) > room:
            after = after[:room - 4] + ' ... '
        return ' ' * indent + before + after + '\n' + ' ' * (indent + len(before)) + '^'
    def __str__(self):
        place = '  in "%s", line %d, column %d' % (self.name, self.line + 1, self.column + 1)
        return place if self.buffer is None else place + ':\n' + self.get_snippet()

class YAMLError(Exception):
    pass

class MarkedYAMLError(YAMLError):
    def __init__(self, context=None, context_mark=None, problem=None, problem_mark=None, note=None):
        self.context, self.context_mark, self.problem, self.problem_mark, self.note = context, context_mark, problem, problem_mark, note
    def __str__(self):
        first, second = self.context_mark, self.problem_mark
        if first and second and first.index == second.index:
            first = None
        return '\n'.join(str(part) for part in (self.context, first, self.problem, second, self.note) if part is not None)
