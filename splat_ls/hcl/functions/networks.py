"""Functions on IP networks.

They take and return plain Python data. None means that the result is unknown, and a ValueError that the call fails.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import Any, Final

from splat_ls.hcl.value.number import Number

_PREFIX: Final = re.compile(r"[0-9a-fA-F.:]+/[0-9]+")
_IPV4_MAPPED: Final = IPv6Network("::ffff:0:0/96")
_MAX_NEW_BITS: Final = 32
"""The maximum number of bits that `cidrsubnets` can add to a prefix."""


def _host(prefix: str, number: Number) -> str | None:
    """Returns an address of a network. A negative number counts from the end."""
    network = _network(prefix)
    if network is None or not isinstance(number, int):
        return None
    if not -network.num_addresses <= number < network.num_addresses:
        raise ValueError
    return str(network[number])


def _subnet(prefix: str, new_bits: Number, number: Number) -> str | None:
    network = _network(prefix)
    if network is None or not isinstance(new_bits, int) or not isinstance(number, int):
        return None
    if number < 0 or new_bits < 0:
        return None
    size = _subnet_size(network, new_bits)
    return _subnet_at(network, new_bits, offset=number * size)


def _subnets(prefix: str, *extensions: Number) -> list[str] | None:
    """Returns consecutive subnets, each of which starts at a multiple of its size."""
    network = _network(prefix)
    if network is None:
        return None
    if network.network_address.is_unspecified:
        # Leave the result unknown if the address is all zeros. The engines have a quirk here:
        # `cidrsubnets("0.0.0.0/8", 4)` fails with "not enough remaining address space".
        return None
    subnets = []
    offset = 0
    for new_bits in extensions:
        if not isinstance(new_bits, int) or not 1 <= new_bits <= _MAX_NEW_BITS:
            return None
        size = _subnet_size(network, new_bits)
        offset += -offset % size
        subnets.append(_subnet_at(network, new_bits, offset))
        offset += size
    return subnets


def _subnet_size(network: IPv4Network | IPv6Network, new_bits: int) -> int:
    if network.prefixlen + new_bits > network.max_prefixlen:
        raise ValueError
    return network.num_addresses >> new_bits


def _subnet_at(network: IPv4Network | IPv6Network, new_bits: int, offset: int) -> str:
    if offset >= network.num_addresses:
        raise ValueError
    return f"{network[offset]}/{network.prefixlen + new_bits}"


def _network(prefix: str) -> IPv4Network | IPv6Network | None:
    """Parses a prefix. Returns None unless Python is sure to read it as the engines do."""
    if not _PREFIX.fullmatch(prefix):
        # Python accepts "10.0.0.0" and "10.0.0.0/255.0.0.0", but the engines don't.
        return None
    try:
        network = ip_network(prefix, strict=False)
    except ValueError:
        # The prefix may still be valid: the engines accept leading zeros, as in "010.0.0.0/8".
        return None
    if isinstance(network, IPv6Network) and network.overlaps(_IPV4_MAPPED):
        # Unlike Python, the engines treat an IPv4-mapped network such as "::ffff:10.0.0.0/104" as IPv4.
        # A wider network such as "::/0" is skipped too, because its hosts and subnets may be IPv4-mapped.
        return None
    return network


FUNCTIONS: Final[Mapping[str, Callable[..., Any]]] = {
    "cidrhost": _host,
    "cidrsubnet": _subnet,
    "cidrsubnets": _subnets,
}
