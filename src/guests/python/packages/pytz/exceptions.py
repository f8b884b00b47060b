# Zones that there are not, and local times that there are not or twice.
class Error(Exception):
    pass
class UnknownTimeZoneError(KeyError, Error):
    pass
class InvalidTimeError(Error):
    pass
class AmbiguousTimeError(InvalidTimeError):
    pass
class NonExistentTimeError(InvalidTimeError):
    pass
