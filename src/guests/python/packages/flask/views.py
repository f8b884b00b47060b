# Our own flask.views, for the parts of its interface that courses use.
from .globals import request
class View:
    methods, decorators = None, []
    @classmethod
    def as_view(cls, name, *args, **kw):
        def view(**values):
            return cls(*args, **kw).dispatch_request(**values)
        view.__name__ = name
        for decorator in cls.decorators:
            view = decorator(view)
        view.__name__, view.methods, view.view_class = name, cls.methods, cls
        return view
class MethodView(View):
    def __init_subclass__(cls, **kw):
        super().__init_subclass__(**kw)
        if 'methods' not in cls.__dict__:
            cls.methods = [name for name in ('GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS') if hasattr(cls, name.lower())]
    def dispatch_request(self, **values):
        name = request.method.lower()
        return getattr(self, 'get' if name == 'head' and not hasattr(self, name) else name)(**values)
