"""Checks this tree against the source rules, and shows that each rule can fail.

It does not cover what the compiler, the linker and clang-tidy enforce, such as link dependencies and naming style.
"""

import graphlib
import os
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import source_rules  # noqa: E402

ROOT = os.path.normpath(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../.."))
HEADER = "// What it is for.\n#pragma once\n"


class ThisTree(unittest.TestCase):
    def test_has_no_violations(self):
        faults = source_rules.findings(ROOT)
        self.assertEqual(faults, [], "\n" + "\n".join(faults))

    def test_every_module_exists(self):
        paths = set(source_rules.files_under(ROOT))
        for module in source_rules.MAY_INCLUDE:
            self.assertTrue(any(path.startswith(module + "/") for path in paths), f"no file of {module} was seen")


class BadTrees(unittest.TestCase):
    """Each test builds a small tree that must break exactly the expected rule."""

    def rules_broken_by(self, files):
        with tempfile.TemporaryDirectory() as root:
            for path, text in files.items():
                os.makedirs(os.path.join(root, os.path.dirname(path)), exist_ok=True)
                with open(os.path.join(root, path), "w", encoding="utf-8") as file:
                    file.write(text)
            return [fault.split(": ")[1] for fault in source_rules.findings(root)]

    def assert_breaks(self, rule, path, text):
        self.assertEqual(self.rules_broken_by({path: text}), [rule])

    def test_wording_reaches_neither_the_state_nor_a_decision(self):
        self.assert_breaks("wording", "node/ledger/a.cc", 'record.set_cause(concat({"held by ", code}));\n')
        self.assert_breaks("wording", "node/ledger/a.cc", "store_certificate(context, one, error.message.text());\n")
        self.assert_breaks("wording", "storage/a.cc", 'if (error.message.text().contains("full")) return;\n')
        self.assert_breaks("wording", "storage/a.cc", 'return fail(Reason::STORE_IO, "", "it is full. Empty it.");\n')

    def test_good_tree_passes(self):
        self.assertEqual(
            self.rules_broken_by(
                {
                    "proto/a.h": HEADER + "#include <string>\n",
                    "consensus/b.h": HEADER + '#include "proto/a.h"\n// double, TODAY, std::mutex in a comment\n',
                    "node/api/c.cc": '#include "node/runtime/daemon/d.h"\n#include "kimberlite/v1/service.grpc.pb.h"\n',
                    "node/main.cc": '#include "node/api/c.h"\n',
                    "node/console/forms/f.ts": "import {a} from '../keys/b';\nimport * as c from '../../../proto/text/c.json';\n",
                    "node/tables/views/g.sql": "SELECT validity_days FROM parameters_now;\n",
                    "storage/e.cc": "#include <rocksdb/db.h>\n#include <mutex>\n",
                    "README.md": "# There\n[a](proto/a.h) [web](https://example.org) [here](#there)\n```\n[not a link](nowhere)\n```\n",
                }
            ),
            [],
        )

    def test_every_forbidden_edge(self):
        for module in source_rules.MAY_INCLUDE:
            for other in source_rules.MAY_INCLUDE:
                with self.subTest(module=module, other=other):
                    broken = self.rules_broken_by({module + "/x.cc": f'#include "{other}/y.h"\n'})
                    allowed = other == module or other in source_rules.MAY_INCLUDE[module]
                    self.assertEqual(broken, [] if allowed else ["include-graph"])

    def test_modules_that_must_stay_independent(self):
        # These pairs are listed by hand, so that an edit of MAY_INCLUDE cannot silently allow them.
        for module, other in [
            ("proto", "consensus"),
            ("consensus", "storage"),
            ("storage", "node/ledger"),
            ("node/ledger", "consensus"),
            ("cli/audit", "node/runtime/blocks"),
            ("cli/commands", "storage"),
            ("node/net", "node/runtime/platform"),
            ("node/runtime/daemon", "node/api"),
            ("node/runtime/platform", "node/runtime/core"),
            ("cli/home", "cli/nodes"),
            ("cli/audit", "cli/local_console"),
            ("proto", "proto/text"),
        ]:
            self.assert_breaks("include-graph", module + "/x.cc", f'#include "{other}/y.h"\n')

    def test_undeclared_module(self):
        self.assert_breaks("no-module", "node/undeclared/x.cc", "int a;\n")
        self.assert_breaks("no-module", "cli/x/y.h", HEADER)

    def test_web_console_layers(self):
        for module, other in [
            ("signing", "pages"),
            ("forms", "signing"),
            ("documents", "forms"),
            ("queue", "issuing"),
            ("proof", "keys"),
            ("words", "records"),
            ("formats", "keys"),
            ("ui", "proof"),
        ]:
            self.assert_breaks("include-graph", f"node/console/{module}/x.ts", f"import {{y}} from '../{other}/y';\n")
        self.assert_breaks("include-graph", "node/console/keys/x.ts", "import type {y} from '../console';\n")
        self.assert_breaks("no-module", "node/console/parts/x.ts", "export const a = 1;\n")

    def test_web_console_folders_cannot_import_each_other(self):
        graphlib.TopologicalSorter(source_rules.MAY_IMPORT).prepare()
        files = {
            "node/console/forms/a.ts": "import {b} from '../signing/b';\n",
            "node/console/signing/c.ts": "import {d} from '../forms/d';\n",
        }
        self.assertEqual(self.rules_broken_by(files), ["include-graph"])

    def test_web_console_files_cannot_import_each_other(self):
        chain = {
            "node/console/forms/a.ts": "import {b} from './b';\nimport {c} from './c';\n",
            "node/console/forms/b.ts": "import {c} from './c';\n",
        }
        self.assertEqual(self.rules_broken_by(chain), [])
        for closing in [
            "import {a} from './a';",
            "import type {A} from './a';",
            "import {\n  a\n} from '../forms/a';",
            "export {b} from './b';",
            "const a = await import('./a');",
        ]:
            with self.subTest(closing=closing):
                self.assertEqual(
                    self.rules_broken_by({**chain, "node/console/forms/c.ts": closing + "\n"}), ["import-cycle"]
                )

    def test_stubs_outside_api_and_cli(self):
        self.assert_breaks("include-graph", "node/runtime/core/x.cc", '#include "kimberlite/v1/service.grpc.pb.h"\n')

    def test_tests_in_production(self):
        self.assert_breaks("include-graph", "proto/x.cc", '#include "tests/unit/proto/samples.h"\n')

    def test_relative_path(self):
        self.assert_breaks("include-path", "proto/x.cc", '#include "y.h"\n')

    def test_rocksdb_outside_storage(self):
        self.assert_breaks("rocksdb", "node/runtime/core/x.cc", "#include <rocksdb/db.h>\n")
        self.assert_breaks("rocksdb", "tests/cluster/x.cc", "#include <rocksdb/db.h>\n")

    def test_impure_headers(self):
        for header in ("random", "thread", "mutex", "unordered_map", "unordered_set"):
            for module in ("consensus", "node/ledger"):
                self.assert_breaks("purity", module + "/x.cc", f"#include <{header}>\n")

    def test_impure_words(self):
        for word in ("std::chrono::system_clock::now()", "std::chrono::steady_clock::now()", "rand()"):
            self.assert_breaks("purity", "consensus/x.cc", f"auto t = {word};\n")

    def test_raw_parameter_access(self):
        for module in ("cli/commands", "cli/import", "node/api", "node/runtime/core"):
            for text in (
                "genesis.genesis->parameters().validity_days()",
                "network.mutable_parameters()",
                "participant.receipt_policies()",
            ):
                self.assert_breaks("in-force", module + "/x.cc", f"auto days = {text};\n")
        for module in ("node/ledger", "node/guidance", "cli/network"):
            self.assertEqual(
                self.rules_broken_by({module + "/x.cc": "int a = network.parameters().validity_days();\n"}), []
            )

    def test_floating_point(self):
        for module in ("proto", "consensus", "storage", "node/ledger"):
            self.assert_breaks("no-floating-point", module + "/x.cc", "double carats = 0;\n")
            self.assert_breaks("no-floating-point", module + "/x.cc", "float carats = 0;\n")
        self.assert_breaks("no-floating-point", "proto/kimberlite/v1/x.proto", "message M { double d = 1; }\n")

    def test_file_changes_that_a_power_cut_can_undo(self):
        for call in (
            "std::filesystem::rename(a, b, error)",
            "fs::rename(a, b)",
            "rename(a, b)",
            "::renameat2(AT_FDCWD, a, AT_FDCWD, b, 0)",
            "::link(a, b)",
            "fs::create_hard_link(a, b)",
            "env.RenameFile(a, b)",
            "::fsync(folder)",
            "::mkdir(a, 0700)",
            "fs::create_directories(a)",
            "std::ofstream(a) << b",
            "::open(a, O_WRONLY | O_TRUNC)",
            "fs::copy_file(a, b)",
        ):
            for path in ("cli/home/x.cc", "node/runtime/daemon/x.cc", "storage/x.cc", "proto/base/x.cc"):
                with self.subTest(call=call, path=path):
                    self.assert_breaks("durable-files", path, f"void f() {{ {call}; }}\n")
            allowed = {path: f"void f() {{ {call}; }}\n" for path in (source_rules.DURABLE_FILES, "tests/world/x.cc")}
            self.assertEqual(self.rules_broken_by(allowed), [])
        harmless = "#include <fstream>\nstd::ifstream a; int b = link(c) + ::unlink(d) + e.rename(f);  // rename(g)\n"
        self.assertEqual(self.rules_broken_by({"cli/home/x.cc": harmless}), [])

    def test_pragma_once(self):
        self.assert_breaks("pragma-once", "proto/x.h", "// What it is for.\n")

    def test_first_lines(self):
        self.assert_breaks("first-lines", "proto/x.h", "#pragma once\n")

    def test_unfinished(self):
        self.assert_breaks("unfinished", "cli/x.cc", "// TO" + "DO: later\n")
        self.assert_breaks("unfinished", "deploy/x.sh", "# FIX" + "ME\n")

    def test_switched_off(self):
        self.assert_breaks("switched-off", "tests/unit/proto/x_test.cc", "TEST(A, " + "DISABLED_" + "b) {}\n")
        self.assert_breaks("switched-off", "tests/unit/proto/x_test.cc", "GTEST_SKIP" + "();\n")

    def test_views_that_read_old_parameters(self):
        self.assert_breaks("parameters", "node/tables/views/x.sql", "SELECT parameters_validity_days FROM network;\n")

    def test_include_cycle_between_subjects(self):
        def subjects(*edges):
            return {f"node/ledger/{folder}/x.cc": f'#include "node/ledger/{other}/y.h"\n' for folder, other in edges}

        self.assertEqual(self.rules_broken_by(subjects("ab", "bc", "cc")), [])
        self.assertEqual(self.rules_broken_by(subjects("ab", "ba")), ["include-cycle"])
        self.assertEqual(self.rules_broken_by(subjects("ab", "bc", "ca")), ["include-cycle"])

    def test_layers_of_the_rules(self):
        self.assert_breaks("ledger-layers", "node/ledger/lookups/x.cc", '#include "node/ledger/motions/y.h"\n')
        self.assert_breaks("ledger-layers", "node/ledger/motions/x.cc", '#include "node/ledger/legacy/y.h"\n')
        self.assertEqual(self.rules_broken_by({"node/ledger/x.cc": '#include "node/ledger/legacy/y.h"\n'}), [])

    def test_literal_rules_version(self):
        for text in (
            "context.rules >= 3",
            "rules_ < 2",
            "genesis->rules() == 1U",
            "network.rules().number() != 3",
            "2 < context.rules",
            "3 <= network.rules().number()",
            "envelope.rules_needed() >\n    1",
        ):
            self.assert_breaks("rules-version", "node/ledger/x.cc", f"bool is_new = {text};\n")
        for text in ("(SELECT rules_number FROM network) >= 3", "rules_number = 2", "rules_number IN (1, 2)"):
            self.assert_breaks("rules-version", "node/tables/views/x.sql", f"SELECT {text};\n")
        for text in ("ledger.status.rules >= 3", "status['rules'] === 2", "rulesVersion < 3"):
            self.assert_breaks("rules-version", "node/console/forms/x.ts", f"const isNew = {text};\n")

    def test_allowed_uses_of_a_rules_version(self):
        self.assertEqual(
            self.rules_broken_by(
                {
                    source_rules.FEATURE_TABLE: HEADER + "bool a = rules >= 3;\n",
                    "tests/world/x.cc": "bool a = rules >= 3;\n",
                    "node/ledger/x.cc": "int rules = 2;  // rules >= 3\nbool a = rules > needed || rules > 0 || 1 < rules.size();\n",
                    "node/tables/views/x.sql": "SELECT since <= rules_number;  -- rules_number >= 3\n",
                }
            ),
            [],
        )

    def test_dead_link(self):
        self.assert_breaks("dead-link", "README.md", "[gone](docs/gone.md)\n")
        self.assert_breaks("dead-link", "README.md", "# Title\n[a link that\nwraps](#other-title)\n")
        self.assert_breaks("dead-link", "node/main.cc", '"See manual/' + 'gone.md."\n')


if __name__ == "__main__":
    unittest.main()
