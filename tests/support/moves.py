"""Modules in which the block `X` has `for_each` instead of `count`. `X` stands for `terraform_data.x`."""

ADDRESS = "terraform_data.x"


def moved(source, target):
    return f"moved {{\n  from = {source}\n  to   = {target}\n}}\n"


def moves(keys):
    """Returns a `moved` block for each of the words in `keys`, from its position. A `_` skips an index."""
    return "".join(moved(f"X[{index}]", f'X["{key}"]') for index, key in enumerate(keys.split()) if key != "_")


def spelled_out(text):
    return text.replace("X", ADDRESS)
