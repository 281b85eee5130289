"""Plays an editor whose changes can be split inside a letter, or lost. Fix-all gives the right text, or no edit."""

import re
from itertools import pairwise
from random import Random

import pytest

from tests.support.editor import CODECS, Editor
from tests.support.engine import SEED

TEXT = "/**/\nlocals {\n  a = /**/ var.a.*.id\n  b = [/**/ var.b.*.id, /**/ var.c.*.id]\n}\n"
PIECES = ["a", " ", "é", "я", "の", "😀", "💀", "e\u0301", "\u2028", "\n", "\r\n"]
UNREADABLE = ['{"jsonrpc": "2.0", "method": "textD', "{}", '{"jsonrpc": "2.0", "method": "textDocument/didChange"}']


def random_edit(random, text):
    """Returns `(start, end, new text)` within a comment, so that the edit only moves the splats."""
    comment = random.choice(list(re.finditer(r"/\*(.*?)\*/", text, re.DOTALL)))
    offsets = [at for at in range(comment.start(1), comment.end(1) + 1) if text[at - 1] != "\r"]
    start, end = sorted(random.choices(offsets, k=2))
    return start, end, "".join(random.choices(PIECES, k=random.randrange(1, 6)))


def paste_in_chunks(random, file, at, text):
    """Inserts text in chunks of bytes, in one message or in several."""
    before = file.text[:at]
    after = file.text[at:]
    data = text.encode()
    cuts = [cut for cut in range(1, len(data)) if data[cut - 1 : cut] != b"\r" and random.random() < 0.4]
    changes = []
    for start, end in pairwise([0, *cuts, len(data)]):
        cursor = len(file.text) - len(after)
        changes.append({"range": file.range(cursor, cursor), "text": data[start:end].decode(errors="surrogateescape")})
        file.text = before + data[:end].decode(errors="surrogateescape") + after
        if end == len(data) or random.random() < 0.5:
            file.change(changes)
            changes = []


@pytest.mark.parametrize("encoding", CODECS)
@pytest.mark.parametrize("number", range(5))
def test_fix_all_gives_the_right_text_or_no_edit(tmp_path, caplog, encoding, number):
    random = Random(f"{SEED} {encoding} {number}")
    editor = Editor(tmp_path, encoding)
    file = editor.open("main.tf", TEXT)
    has_lost_change = False
    for event in random.choices(["type", "paste", "lose", "save"], weights=[4, 4, 1, 2], k=40):
        start, end, new = random_edit(random, file.text)
        if event == "type":
            file.edit((start, end, new))
        elif event == "paste":
            paste_in_chunks(random, file, start, new)
        elif event == "lose":
            assert not caplog.records
            file.text = file.text[:start] + new + file.text[end:]
            editor.send_text(random.choice(UNREADABLE))
            caplog.clear()  # An unreadable message is logged.
            has_lost_change = True
        else:
            file.save()
            has_lost_change = False

        results = [file.after(action) for action in file.actions(0, only=["source.fixAll"])]
        assert results == ([] if has_lost_change else [file.text.replace(".*.", "[*].")])
