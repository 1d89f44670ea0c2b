"""Runs a command on a pseudo-terminal and types ANSWER each time that PROMPT appears.

    python3 on_terminal.py PROMPT ANSWER COMMAND...

Prints what the terminal showed, and exits with the command's status.
"""

import os
import pty
import sys


def main():
    prompt, answer, *command = sys.argv[1:]
    process, terminal = pty.fork()
    if process == 0:
        os.execvp(command[0], command)
    shown = b""
    answered = 0
    while True:
        try:
            more = os.read(terminal, 4096)
        except OSError:  # Linux reports the command's exit as EIO
            break
        if not more:
            break
        shown += more
        if shown.count(prompt.encode()) > answered:
            answered += 1
            os.write(terminal, answer.encode() + b"\n")
    sys.stdout.buffer.write(shown.replace(b"\r\n", b"\n"))
    return os.waitstatus_to_exitcode(os.waitpid(process, 0)[1])


if __name__ == "__main__":
    sys.exit(main())
