class CeleryError(Exception):
    pass
class TimeoutError(CeleryError):
    pass
class MaxRetriesExceededError(CeleryError):
    pass
class NotRegistered(KeyError, CeleryError):
    pass
class Retry(CeleryError):
    def __init__(self, exc, when):
        self.exc, self.when = exc, when
    def __str__(self):
        return 'Retry in %ss' % self.when + (': %r' % self.exc if self.exc else '')
