"""Tests the selection of new code in real Git repositories."""

import unittest

from new_code import BASELINE, new_sources
from repository_case import RepositoryCase

FILES = {
    ".clang-tidy": "",
    "node/inner.h": "",
    "node/outer.h": '#include "inner.h"\n',
    "node/outer.cc": '#include "node/outer.h"\n',
    "node/other.cc": "int other;\n",
    "tests/inner_test.cc": '#include "node/inner.h"\n',
}
SOURCES = {"node/outer.cc", "node/other.cc", "tests/inner_test.cc"}


class NewCode(RepositoryCase):
    def setUp(self):
        super().setUp()
        for name, text in FILES.items():
            self.append(name, text)
        self.commit()
        self.append(BASELINE, self.git("rev-parse", "HEAD"))

    def selected(self):
        sources = {str(file.relative_to(self.root)) for file in self.root.rglob("*.cc")}
        return new_sources(sources, ".clang-tidy", self.root)

    def test_unchanged_code_is_left_out(self):
        self.assertEqual(self.selected(), set())

    def test_committed_uncommitted_and_untracked_changes_count(self):
        self.append("node/other.cc")
        self.commit()
        self.append("README.md")
        self.commit()
        self.append("tests/inner_test.cc")
        self.append("node/added.cc")
        self.assertEqual(self.selected(), {"node/other.cc", "tests/inner_test.cc", "node/added.cc"})

    def test_a_moved_source_counts_under_its_new_name(self):
        self.git("mv", "node/other.cc", "node/moved.cc")
        self.assertEqual(self.selected(), {"node/moved.cc"})

    def test_a_header_is_checked_through_the_product_even_if_a_changed_test_includes_it(self):
        self.append("node/inner.h")
        self.append("tests/inner_test.cc")
        self.assertEqual(self.selected(), {"node/outer.cc", "tests/inner_test.cc"})

    def test_new_settings_apply_to_everything(self):
        self.append(".clang-tidy")
        self.assertEqual(self.selected(), SOURCES)

    def test_everything_is_new_without_the_baseline_in_the_history(self):
        (self.root / BASELINE).write_text("1" * 40)
        self.assertEqual(self.selected(), SOURCES)


if __name__ == "__main__":
    unittest.main()
