"""Runs under Wine: starts a command in a console of its own, and ends it as standard input says."""

import ctypes
import signal
import subprocess
import sys
from threading import Thread


def stop_on_request(process: subprocess.Popen) -> None:
    if sys.stdin.readline().strip() != "Ctrl+C":
        process.kill()
        return
    system = ctypes.windll.kernel32
    system.FreeConsole()
    assert system.AttachConsole(process.pid)
    system.SetConsoleCtrlHandler(None, True)  # this process ignores it
    assert system.GenerateConsoleCtrlEvent(signal.CTRL_C_EVENT, 0)


if __name__ == "__main__":
    streams = {"stdin": subprocess.DEVNULL, "stdout": sys.stdout, "stderr": sys.stdout}
    command = subprocess.Popen(sys.argv[1:], creationflags=subprocess.CREATE_NO_WINDOW, **streams)
    Thread(target=stop_on_request, args=[command], daemon=True).start()
    sys.exit(command.wait())
