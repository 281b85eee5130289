"""A block with broken references, and a client that resolves "Update all references"."""

from tests.support.editor import LITERALS

AUTOMATIC = 2
RESOLVING = {"codeAction": {**LITERALS, "dataSupport": True, "resolveSupport": {"properties": ["edit", "command"]}}}
TITLE = "Update all references to `aws_eip.a`"
BLOCK = 'resource "aws_eip" "a" { for_each = toset(["a", "b"]) }\n'
IDS = 'output "ids" { value = aws_eip.a[*].id }\n'
IPS = 'output "ips" { value = aws_eip.a[*].public_ip }\n'
