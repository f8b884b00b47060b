# A session's transaction or savepoint, with what it has to undo in the objects.
from .._absent import Partial
from .. import event, exc

class SessionTransaction(Partial):
    def __init__(self, session, parent=None):
        self.session, self.parent, self.nested = session, parent, parent is not None
        self._begun = {}  # By engine: the connection, its transaction, and whether each of them is ours to end.
        self._inserted, self._deleted, self._failure, self._is_over = {}, {}, None, False
        session._transaction = self
    @property
    def is_active(self):
        return self._failure is None and not self._is_over
    def _check(self):
        if self._failure is not None:
            raise exc.PendingRollbackError("This Session's transaction has been rolled back due to a previous exception during flush. To begin a new transaction with this Session, "
                'first issue Session.rollback(). Original exception was: %s' % self._failure, code='7s2a')
        if self._is_over:
            raise exc.ResourceClosedError('This transaction is closed')
    def connection(self, bind):
        self._check()
        if bind not in self._begun:
            if self.nested:
                connection = self.parent.connection(bind)
                self._begun[bind] = connection, connection.begin_nested(), False, True
            else:
                connection = bind.connect() if bind._is_engine else bind
                is_joining = connection.in_transaction()
                saves = is_joining and (self.session.join_transaction_mode == 'create_savepoint' or connection.in_nested_transaction())
                begun = connection.begin_nested() if saves else connection.get_transaction() or connection.begin()
                self._begun[bind] = connection, begun, bind._is_engine, saves or not is_joining
                event._fire('after_begin', self.session._sources, self.session, self, connection)
        return self._begun[bind][0]

    def _end_inner(self, verb):
        while self.session._transaction is not self and not self._is_over:
            getattr(self.session._transaction, verb)()
    def commit(self):
        session = self.session
        self._end_inner('commit')
        self._check()
        if not self.nested:
            event._fire('before_commit', session._sources, session)
        # Listeners of a flush may change more.
        for _ in range(100):
            if not session._has_changes():
                break
            session.flush()
        for _, begun, _, is_ours in self._begun.values():
            if is_ours:
                begun.commit()
        if self.nested:
            self.parent._inserted.update(self._inserted)
            self.parent._deleted.update(self._deleted)
        else:
            event._fire('after_commit', session._sources, session)
            for state in self._deleted:
                state.session = None
            if session.expire_on_commit:
                session.expire_all()
        self.close()
    def _undo(self):
        session = self.session
        try:
            for _, begun, _, _ in self._begun.values():
                begun.rollback()
        finally:
            for state in [*self._inserted, *session._new]:
                session._forget(state)
                state.identity, state.was_deleted = None, False
            for state in self._deleted:
                if state.identity is not None:
                    state.was_deleted, session.identity_map[state.key] = False, state.object
            self._inserted, self._deleted, session._deleted = {}, {}, {}
            session.expire_all()
        event._fire('after_rollback', session._sources, session)
    def _fail(self, error):
        self._failure = error
        self._undo()
    def rollback(self):
        self._end_inner('rollback')
        try:
            if self._failure is None or self.session._new or self.session._modified:
                self._undo()
        finally:
            self.close()
    def close(self):
        self._end_inner('close')
        begun, self._begun = self._begun, {}
        if not self._is_over:
            self._is_over, self.session._transaction = True, self.parent
        for connection, transaction, owns_connection, is_ours in begun.values():
            if owns_connection:
                connection.close()
            elif is_ours:
                transaction.close()
    def __enter__(self):
        self._outer_block, self.session._block = self.session._block, self
        return self
    def __exit__(self, kind, error, trace):
        self.session._block = self._outer_block
        if self._is_over:
            return
        if kind is not None or self._failure is not None:
            return self.rollback()
        try:
            self.commit()
        except BaseException:
            self.rollback()
            raise
