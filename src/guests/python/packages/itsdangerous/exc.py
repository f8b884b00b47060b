# What is raised for a value that cannot be trusted.
class BadData(Exception):
    def __init__(self, message):
        super().__init__(message)
        self.message = message
class BadSignature(BadData):
    def __init__(self, message, payload=None):
        super().__init__(message)
        self.payload = payload
class BadTimeSignature(BadSignature):
    def __init__(self, message, payload=None, date_signed=None):
        super().__init__(message, payload)
        self.date_signed = date_signed
class SignatureExpired(BadTimeSignature):
    pass
class BadHeader(BadSignature):
    pass
class BadPayload(BadData):
    def __init__(self, message, original_error=None):
        super().__init__(message)
        self.original_error = original_error
