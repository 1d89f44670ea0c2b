"""Shows that manual.py detects pages that differ from what the commands do."""

import os
import tempfile
import unittest

import manual


class ManualTest(unittest.TestCase):
    def run_page(self, text):
        with tempfile.TemporaryDirectory() as folder:
            page = os.path.join(folder, "page.md")
            with open(page, "w", encoding="utf-8") as file:
                file.write(text)
            manual.run_page(page, folder)

    def step(self, commands, expected, directive=""):
        return f"{directive}\n```sh\n{commands}\n```\n\nYou see:\n\n```text\n{expected}\n```\n"

    def test_ignores_values_that_vary_between_runs(self):
        actual = "final in block 12 at 2031-05-04T10:00:00Z, 0123456789abcdef, in /srv/a/home"
        self.run_page(self.step(f"echo '{actual}'", "final in block 3 at 2027-01-01,  fedcba9876543210, in /b/home"))

    def test_detects_changed_words_weights_and_identifiers(self):
        for expected in ("refused BW-0000001 8.00 ct", "accepted BW-0000002 8.00 ct", "accepted BW-0000001 9.00 ct"):
            with self.subTest(expected), self.assertRaisesRegex(manual.Mismatch, "lacks this line"):
                self.run_page(self.step("echo accepted BW-0000001 8.00 ct", expected))

    def test_detects_lines_in_another_order(self):
        self.run_page(self.step("echo one; echo two; echo three", "one\n...\nthr..."))
        with self.assertRaises(manual.Mismatch):
            self.run_page(self.step("echo one; echo two", "two\none"))

    def test_checks_the_exit_status(self):
        self.run_page(self.step("echo no; exit 4", "no", "<!-- test: exit 4 -->"))
        for commands, directive in (("false\ntrue", ""), ("true", "<!-- test: exit 4 -->")):
            with self.subTest(commands), self.assertRaisesRegex(manual.Mismatch, "exit status"):
                self.run_page(self.step(commands, "", directive))

    def test_keeps_variables_and_the_folder_between_steps(self):
        self.run_page(self.step("mkdir a; cd a; word=kept", "") + self.step('echo "$word ${PWD##*/}"', "kept a"))

    def test_uses_the_address_that_a_background_step_prints(self):
        server = self.step("echo at 127.0.0.1:9001; sleep 600", "at 127.0.0.1:7300", "<!-- test: background -->")
        self.run_page(server + self.step("a=127.0.0.1:7300; echo p${a#*:}", "p9001"))

    def test_takes_the_steps_that_start_a_sandbox_from_the_tutorial(self):
        with tempfile.NamedTemporaryFile("w", encoding="utf-8") as page:
            page.write("## Practise\n\n<!-- test: sandbox --unconnected -->\n" + self.step("true", ""))
            page.flush()
            start, select, own = manual.read_steps(page.name)
        self.assertEqual((start.heading, start.directive), ("Practise", "background"))
        self.assertEqual(start.commands, "kimberlite sandbox start --unconnected\n")
        self.assertIn("KIMBERLITE_HOME=", select.commands)
        self.assertEqual((own.commands, own.directive), ("true\n", ""))

    def test_rejects_unknown_directives_and_pages_without_steps(self):
        for text in (self.step("true", "", "<!-- test: skip -->"), "# Title\n"):
            with self.subTest(text), self.assertRaises(manual.Mismatch):
                self.run_page(text)


if __name__ == "__main__":
    unittest.main()
