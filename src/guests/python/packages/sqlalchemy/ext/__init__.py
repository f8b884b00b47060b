# Extensions of the ORM.
