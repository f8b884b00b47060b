# The error that carries what is wrong with data.
SCHEMA = '_schema'

class MarshmallowError(Exception):
    pass
class RegistryError(NameError):
    pass

class ValidationError(MarshmallowError):
    def __init__(self, message, field_name=SCHEMA, data=None, valid_data=None, **kwargs):
        self.messages = [message] if isinstance(message, (str, bytes)) else message
        self.field_name, self.data, self.valid_data, self.kwargs = field_name, data, valid_data, kwargs
        super().__init__(message)
    def normalized_messages(self):
        return self.messages if self.field_name == SCHEMA and isinstance(self.messages, dict) else {self.field_name: self.messages}
    messages_dict = property(lambda self: self.messages)
