"""Gives a traversal one finding about legacy splats, because one fix respells all its `.*`.

The rules can't decide that, because another rule may take a star, and the settings may turn a rule off.
For example, if `m.*.a[0].*.b` is a `map-splat` at its first star, the second star still gets a `legacy-splat`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from splat_ls.base.record import replace
from splat_ls.base.span import Span
from splat_ls.lint.rule import Topic
from splat_ls.lint.settings import Settings, Severity
from splat_ls.runner.reported import ReportedViolation
from splat_ls.terraform.semantic.splats import Splat


def one_per_traversal(found: Sequence[ReportedViolation], settings: Settings) -> Iterator[ReportedViolation]:
    """Yields `found`, with one legacy violation for each traversal: the most severe, so that no exit status changes.

    A failing index comes first whatever its severity, because a comment about style may hide the other violations.
    """
    stars: dict[Span, list[tuple[int, Span]]] = {}  # `(rank of the severity, span)`, by the traversal's span.
    for reported in found:
        if splat := _legacy_splat(reported):
            severity = reported.rule.severity_in(settings, reported.severity)
            rank = -1 if Topic.FAILING_INDEX in reported.rule.topics else list(Severity).index(severity)
            stars.setdefault(splat.context.span(), []).append((rank, splat.span))
    for reported in found:
        splat = _legacy_splat(reported)
        if splat is None:
            yield reported
            continue
        in_traversal = stars[splat.context.span()]
        _, chosen = min(in_traversal)
        if splat.span == chosen:
            # Underline the later splats on the line too, so that an editor offers the fix at each star.
            widest = max(span for _, span in in_traversal if span.contains(chosen))
            underline = reported.violation.span or widest
            yield replace(reported, violation=replace(reported.violation, span=underline))


def _legacy_splat(reported: ReportedViolation) -> Splat | None:
    subject = reported.violation.subject
    is_legacy = Topic.LEGACY in reported.rule.topics + reported.violation.topics
    return subject if isinstance(subject, Splat) and is_legacy else None
