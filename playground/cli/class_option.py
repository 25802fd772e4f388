"""`parley serve --class`: where the server listens, and what the teacher is told."""

from __future__ import annotations

import os
import shutil
import sys
from argparse import Namespace
from collections.abc import Sequence
from ipaddress import ip_address
from pathlib import Path
from typing import Final

from playground.infrastructure.config.local_network import (
    EVERYWHERE,
    is_this_machine,
    own_addresses,
)
from playground.infrastructure.transport.listening import FIRST
from protocols.operating_system.network import firewall_advice
from protocols.operating_system.shell import command_line, python_program, variable_prefix

NO_NETWORK: Final = (
    "--class found no network. Connect this computer to the students’ Wi-Fi or to a phone’s "
    "hotspot, and try again."
)


def class_variables(options: Namespace) -> dict[str, str]:
    """The environment for `--class`. As options do, it overrides variables that are set.

    Raises ValueError with sentences for the teacher.
    """
    if options.public:
        raise ValueError(
            "--class is for phones in this network, and --public for a tunnel or a proxy. "
            "Choose one: classes work with both."
        )
    listen = (options.listen or EVERYWHERE[0]).strip("[]")
    addresses = ",".join(_class_addresses(listen))
    no_other_address = {"PARLEY_BASE_URL": "", "PARLEY_PUBLIC": ""}
    return {"PARLEY_LISTEN": listen, "PARLEY_CLASS": addresses} | no_other_address


def _class_addresses(listen: str) -> list[str]:
    local, others = own_addresses(), own_addresses(others=True)
    if listen in local + others:
        return [listen]
    if is_this_machine(listen):
        raise ValueError(
            f"--class lets phones in, but --listen {listen[:40]} keeps them out. "
            "Leave out --listen."
        )
    if listen not in EVERYWHERE and local + others:
        raise ValueError(
            "With --class, --listen must be an IPv4 address of this computer "
            f"({', '.join(local + others)}); got {listen[:40]!r}."
        )
    if not local:
        choices = " or ".join(f"--listen {one}" for one in others)
        advice = f" To use another adapter, such as a VPN or a bridge, add {choices}."
        raise ValueError(NO_NETWORK + (advice if others else ""))
    return local


def class_notice(addresses: Sequence[str], port: int, file: Path | None) -> list[str]:
    """The lines that say where students join, and who else can connect."""
    first, *others = (f"http://{address}:{port}/" for address in addresses)
    lines = [
        f"Students join at {first}join/",
        "Everybody on this network can now open Parley. It asks for no password.",
    ]
    if advice := firewall_advice():
        lines.append(advice)
    if public := [address for address in addresses if ip_address(address).is_global]:
        lines.append(
            f"Warning: {public[0]} is a public address. Unless a firewall blocks it, "
            "everybody on the internet can connect."
        )
    if file:
        lines.append(f"Warning: everybody on this network can read {file.name}, with its code.")
    if others:
        pages = " or ".join(f"{other}teach/" for other in others)
        lines.append(f"If the phones are in another network of this computer, teach from {pages}")
    return lines


def class_command(options: Namespace) -> str:
    """What starts this server again with `--class`, in the terminal in which it runs now."""
    script = os.environ.get("PARLEY_DEV_SCRIPT")
    words = (
        [script if "/" in script else f"./{script}", "run"] if script else [*_program(), "serve"]
    )
    words += [str(options.file)] if options.file else []
    words += ["--port", str(options.port)] if options.port != FIRST else []
    words += [] if options.browser or script else ["--no-browser"]
    is_debugging = os.environ.get("PARLEY_DEBUG", "") not in ("", "0")
    prefix = variable_prefix("PARLEY_DEBUG", "0") if is_debugging else ""
    return prefix + command_line([*words, "--class"])


def _program() -> list[str]:
    program = Path(sys.argv[0])
    if program.name == "__main__.py":
        return [python_program(), "-m", "playground"]
    found = shutil.which(program.name)  # on Windows with .exe, which `program` may lack
    # uvx and `uv run` put the program on the PATH of this process, but not on the terminal's.
    on_path = found and Path(found).parent == program.parent and "UV" not in os.environ
    return [program.name if on_path else sys.argv[0]]
