# Our own packaging: versions, their ranges and requirements.
__version__ = '26.3'
