"""A test for mypy, which has to reject each line that has an `ignore`. Otherwise, it reports the comment as unused."""

from __future__ import annotations

from splat_ls.base.record import Record, replace


class Host(Record):
    name: str
    port: int = 80


def misuse(host: Host) -> None:
    Host()  # type: ignore[call-arg]
    Host("web", port="80")  # type: ignore[arg-type]
    host.port = 443  # type: ignore[misc]
    replace(host, prot=443)  # type: ignore[call-arg]
    replace(host, port="443")  # type: ignore[arg-type]
