# The administration's login and its lists. To add and change objects there is not simulated.
from html import escape
from ...http import HttpResponse
class ModelAdmin:
    list_display, search_fields, list_filter, ordering = ('__str__',), (), (), None
    def __init__(self, model, admin_site):
        self.model, self.admin_site = model, admin_site
class TabularInline(ModelAdmin):
    pass
StackedInline = TabularInline
def _page(title, body):
    from ...templatetags.static import static
    styles = ''.join(['<link rel="stylesheet" href="%s">\n' % static('admin/css/%s.css' % name) for name in ('base', 'login')])
    return HttpResponse('<!DOCTYPE html>\n<html lang="en-us" dir="ltr">\n<head>\n<title>%s | Django site admin</title>\n%s</head>\n<body>\n<h1 id="site-name"><a href="/admin/">%s</a></h1>\n%s\n</body>\n</html>\n' % (escape(title), styles, escape(site.site_header), body))
class AdminSite:
    site_header, site_title, index_title = 'Django administration', 'Django site admin', 'Site administration'
    def __init__(self):
        self._registry = {}
    def register(self, model_or_iterable, admin_class=None, **options):
        for model in model_or_iterable if isinstance(model_or_iterable, (list, tuple)) else [model_or_iterable]:
            self._registry[model] = (admin_class or ModelAdmin)(model, self)
    def _guarded(self, view):
        def inner(request, *args, **kwargs):
            from ...shortcuts import redirect
            if not (request.user.is_active and request.user.is_staff):
                return redirect('/admin/login/?next=' + request.path)
            return view(request, *args, **kwargs)
        return inner
    def login(self, request):
        from ...middleware.csrf import get_token
        from ...shortcuts import redirect
        from ..auth import authenticate, login
        note, following = '', request.GET.get('next') or request.POST.get('next') or '/admin/'
        if request.method == 'POST':
            user = authenticate(request, request.POST.get('username'), request.POST.get('password'))
            if user is not None and user.is_staff:
                login(request, user)
                return redirect(following)
            note = '<p class="errornote">\nPlease enter the correct username and password for a staff account. Note that both fields may be case-sensitive.\n</p>\n'
        return _page('Log in', '%s<form action="/admin/login/?next=%s" method="post" id="login-form"><input type="hidden" name="csrfmiddlewaretoken" value="%s">\n<label for="id_username">Username:</label> <input type="text" name="username" id="id_username">\n<label for="id_password">Password:</label> <input type="password" name="password" id="id_password">\n<input type="hidden" name="next" value="%s">\n<input type="submit" value="Log in">\n</form>' % (note, escape(following), get_token(request), escape(following)))
    def logout(self, request):
        from ..auth import logout
        logout(request)
        return _page('Logged out', '<p>Thanks for spending some quality time with the web site today.</p>')
    def index(self, request):
        rows = ['<li><a href="/admin/%s/%s/">%s</a></li>' % (each._meta.app_label, each._meta.model_name, escape(each._meta.verbose_name_plural.title())) for each in self._registry]
        return _page(self.index_title, '<h2>%s</h2>\n<ul>\n%s\n</ul>' % (self.index_title, '\n'.join(rows)))
    def changelist(self, request, app, name):
        own = next(((model, about) for model, about in self._registry.items() if (model._meta.app_label, model._meta.model_name) == (app, name)), None)
        if own is None:
            from ...http import Http404
            raise Http404()
        model, about = own
        def cell(each, column):
            found = getattr(about, column, None) if hasattr(about, column) and column != '__str__' else None
            value = found(each) if found else getattr(each, column)
            return escape(str(value() if callable(value) else value))
        rows = ['<tr>%s</tr>' % ''.join(['<td>%s</td>' % cell(each, column) for column in about.list_display]) for each in model._default_manager.all()[:100]]
        return _page('Select %s to change' % model._meta.verbose_name, '<h2>Select %s to change</h2>\n<table id="result_list">\n%s\n</table>' % (escape(model._meta.verbose_name), '\n'.join(rows)))
    def rest(self, request, rest):
        # Raising the error records it as evidence.
        try:
            raise NotImplementedError('not simulated: forms of the admin site')
        except NotImplementedError as error:
            return HttpResponse('%s\n' % error, 'text/plain', 501)
    @property
    def urls(self):
        from ...urls import path
        guarded = self._guarded
        return [path('', guarded(self.index), name='index'), path('login/', self.login, name='login'), path('logout/', self.logout, name='logout'),
            path('<slug:app>/<slug:name>/', guarded(self.changelist), name='changelist'), path('<path:rest>', guarded(self.rest))], 'admin', 'admin'
site = AdminSite()
def register(*models, site=None):
    def decorator(admin_class):
        globals()['site'].register(models, admin_class)
        return admin_class
    return decorator
def display(function=None, **options):
    return function or (lambda f: f)
action = display
