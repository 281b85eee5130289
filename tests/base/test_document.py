from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from splat_ls.base.document import Document, Encoding, Position
from splat_ls.base.span import Span, TextEdit, apply_edits

TEXTS = st.text(alphabet="ab\n\r é🚀\u0301\u2028\f", max_size=40)


def lines(document: Document) -> list[Span]:
    return [document.line_span(line) for line in range(document.line_at(len(document.text)) + 1)]


@given(TEXTS, st.data(), st.sampled_from(Encoding))
def test_positions_lead_back_to_their_offsets(text: str, data: st.DataObject, encoding: Encoding) -> None:
    document = Document(text)
    offset = data.draw(st.integers(0, len(text)))
    if text[offset - 1 : offset + 1] != "\r\n":  # No editor has a cursor between the two.
        assert document.offset(document.position(offset, encoding), encoding) == offset


@given(TEXTS, st.sampled_from(Encoding), st.integers(0, 9), st.integers(0, 99))
def test_positions_past_the_end_are_at_the_end(text: str, encoding: Encoding, line: int, column: int) -> None:
    document = Document(text)
    assert 0 <= document.offset(Position(line, column), encoding) <= len(text)

    spans = lines(document)
    end = spans[line].end if line < len(spans) else len(text)
    past_the_end = Position(line, len(text.encode()) + column)
    assert document.offset(past_the_end, encoding) == end


def test_encodings_count_wide_characters_their_own_way() -> None:
    document = Document("a\r\né🚀x\n")
    x = document.text.index("x")
    positions = [document.position(x, encoding) for encoding in Encoding]
    assert positions == [Position(1, 6), Position(1, 3), Position(1, 2)]


def test_lines_end_where_editors_end_them() -> None:
    assert lines(Document("a\u2028b\fc\rd\r\n")) == [Span(0, 5), Span(6, 7), Span(9, 9)]


def test_edits_are_made_at_the_places_before_any_edit() -> None:
    edits = [TextEdit(Span(4, 5), "E"), TextEdit(Span(0, 1), "AA"), TextEdit(Span(2, 2), "+")]
    assert apply_edits("abcde", edits) == "AAb+cdE"


@given(TEXTS, st.lists(st.tuples(st.integers(0, 40), st.integers(0, 9), TEXTS), max_size=4))
def test_an_edited_document_is_that_of_the_new_text(text: str, edits: list[tuple[int, int, str]]) -> None:
    document = Document(text)
    for start, length, new in edits:
        at = min(start, len(document.text))
        document = document.edited(TextEdit(Span(at, min(at + length, len(document.text))), new))
        assert lines(document) == lines(Document(document.text))
