# The text of a string, of bytes or of a file.
import re
from .error import YAMLError

class ReaderError(YAMLError):
    def __init__(self, name, position, character, encoding, reason):
        self.name, self.position, self.character, self.encoding, self.reason = name, position, character, encoding, reason
    def __str__(self):
        return 'unacceptable character #x%04x: %s\n  in "%s", position %d' % (self.character, self.reason, self.name, self.position)

def read(stream):
    """Its name, its text, and whether errors quote it."""
    is_text = isinstance(stream, (str, bytes))
    if is_text:
        name, text = '<unicode string>' if isinstance(stream, str) else '<byte string>', stream
    else:
        name, text = getattr(stream, 'name', '<file>'), stream.read()
    if isinstance(text, bytes):
        encoding = 'utf-16' if text[:2] in (b'\xff\xfe', b'\xfe\xff') else 'utf-8'
        try:
            text = text.decode(encoding)
        except UnicodeDecodeError as error:
            raise ReaderError(name, error.start, text[error.start], encoding, error.reason) from None
    wrong = re.search('[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f]', text)
    if wrong:
        raise ReaderError(name, wrong.start(), ord(wrong[0]), 'unicode', 'special characters are not allowed')
    return name, text.lstrip('\ufeff').replace('\r\n', '\n').replace('\r', '\n'), is_text
