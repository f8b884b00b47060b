# A line of requirements.txt (PEP 508), without its markers.
#@ -
import re
from .specifiers import InvalidSpecifier, SpecifierSet

class InvalidRequirement(ValueError):
    pass

class Requirement:
    def __init__(self, requirement_string):
        if ';' in requirement_string:
            raise NotImplementedError('not simulated: markers in packaging')
        found = re.fullmatch(r'\s*([A-Za-z0-9][\w.-]*)\s*(?:\[([^\]]*)\])?\s*(?:@\s*(\S+)|\(?([^()]*)\)?)\s*', requirement_string)
        try:
            self.specifier = SpecifierSet(found.group(4) or '' if found else '?')
        except InvalidSpecifier:
            raise InvalidRequirement('Invalid requirement: %r' % requirement_string) from None
        self.name, self.extras, self.url, self.marker = found.group(1), set((found.group(2) or '').replace(',', ' ').split()), found.group(3), None
    def __str__(self):
        return self.name + ('[%s]' % ','.join(sorted(self.extras)) if self.extras else '') + str(self.specifier) + (' @ ' + self.url if self.url else '')
    def __repr__(self):
        return '<Requirement(%r)>' % str(self)
