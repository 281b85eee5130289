"""HCL text to trees: cutting a file into blocks and attributes, and parsing expressions with Lark."""
