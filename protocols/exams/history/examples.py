"""Histories to start from, by their titles."""

from __future__ import annotations

from typing import Final

FIRST_EXAMPLE: Final = "A stale read"
"""the page opens with it, unless its link has a history"""
EXAMPLES: Final = {
    "Reads during a write": (
        "initial x=0\nP1: W(x)1 [1,9]\nP2: R(x)0 [2,4]  R(x)1 [6,8]\nP3: R(x)0 [3,7]"
    ),
    FIRST_EXAMPLE: "P1: W(x)1 [0,2]  W(x)2 [3,10]\nP2: R(x)2 [4,6]\nP3: R(x)1 [7,9]",
    "Two compare-and-sets succeed": (
        "initial nil\nP1: W(x)1 [0,2]\nP2: CAS(x,1,2)→true [3,7]\nP3: CAS(x,1,3)→true [5,9]"
    ),
    "A write that never returns": (
        "initial x=0\nP1: W(x)1 [1,]\nP2: R(x)0 [2,4]  R(x)1 [5,7]\nP3: R(x)1 [8,10]"
    ),
    "Two orders of the same writes": (
        "initial nil\nP1: W(x)a\nP2: W(x)b\nP3: R(x)b  R(x)a\nP4: R(x)a  R(x)b"
    ),
    "Each misses the other’s write": "initial 0\nP1: W(x)1  R(y)0\nP2: W(y)1  R(x)0",
    "An answer before its question": (
        "initial nil\n"
        "Ann: W(question)1\nBob: R(question)1  W(answer)1\nEve: R(answer)1  R(question)nil"
    ),
}
