# Our own werkzeug.exceptions, for the parts of its interface that courses use.
from flask.exceptions import *
from flask import abort
