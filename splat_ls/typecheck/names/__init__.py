"""Finds the names that the author may have meant by an undeclared one."""
