"""A fixture for the tests of scripts that read Git's history."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

from new_code import ROOT


class RepositoryCase(unittest.TestCase):
    """Gives each test an empty Git repository in `root`. All names are relative to it."""

    def setUp(self) -> None:
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.git("init")
        for name, value in {"user.name": "Test", "user.email": "test@example.org", "commit.gpgsign": "false"}.items():
            self.git("config", name, value)

    def git(self, *arguments: str) -> str:
        return subprocess.run(["git", *arguments], cwd=self.root, capture_output=True, text=True, check=True).stdout

    def commit(self) -> None:
        self.git("add", "--all")
        self.git("commit", "--message=Change files")

    def commit_as_baseline(self, *baseline_files: str) -> None:
        self.commit()
        for name in baseline_files:
            (self.root / name).write_text(self.git("rev-parse", "HEAD"))
        self.commit()

    def append(self, name: str, text: str = "// changed\n") -> None:
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        with open(self.root / name, "a", encoding="utf-8") as file:
            file.write(text)

    def copy_from_project(self, *names: str) -> None:
        for name in names:
            if (ROOT / name).is_dir():
                shutil.copytree(ROOT / name, self.root / name, ignore=shutil.ignore_patterns("__pycache__"))
            else:
                shutil.copy(ROOT / name, self.root / name)

    def output_of(self, *command: str, status: int = 0, **variables: str) -> str:
        """Runs a command with only the PATH and these variables, checks its exit status, and returns all its output."""
        environment = {"PATH": os.environ["PATH"], **variables}
        result = subprocess.run(
            command, cwd=self.root, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        )
        self.assertEqual(result.returncode, status, result.stdout)
        return result.stdout
