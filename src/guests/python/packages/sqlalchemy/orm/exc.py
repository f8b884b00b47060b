# The errors of the ORM.
from ..exc import InvalidRequestError, MultipleResultsFound, NoResultFound, SQLAlchemyError

class StaleDataError(SQLAlchemyError): pass
class FlushError(SQLAlchemyError): pass
class DetachedInstanceError(SQLAlchemyError):
    code = 'bhk3'
class ObjectDeletedError(InvalidRequestError): pass
class UnmappedError(InvalidRequestError): pass
class UnmappedClassError(UnmappedError): pass
class UnmappedInstanceError(UnmappedError):
    def __init__(self, instance):
        name = lambda kind: '%s.%s' % (kind.__module__, kind.__name__)
        hint = '; was a class (%s) supplied where an instance was required?' % name(instance) if isinstance(instance, type) else ''
        super().__init__("Class '%s' is not mapped%s" % (name(type(instance)), hint))
