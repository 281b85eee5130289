"""A module with a typed variable for tfvars files, and what `check` underlines in them."""

import json

QUEUES = """\
variable "queues" {
  type = map(object({%s
    size      = number
    encrypted = optional(bool, false)
    readers   = optional(list(string), [])
    alarms    = optional(list(object({ depth = number })))
  }))
  nullable = false
}
output "queues" { value = var.queues }
"""
MODULE = QUEUES % ""


def findings(splat_ls, options=""):
    return json.loads(splat_ls(f"check --format json {options}").out)


def underlined(splat_ls, options=""):
    """Returns the underlined text and the message of each finding."""
    found = []
    for finding in findings(splat_ls, options):
        line = splat_ls.read(finding["filename"]).removeprefix("\ufeff").split("\n")[finding["location"]["row"] - 1]
        text = line[finding["location"]["column"] - 1 : finding["end_location"]["column"] - 1]
        found.append((text, finding["message"]))
    return found
