# What PyJWT warns of.
class InsecureKeyLengthWarning(UserWarning):
    pass
