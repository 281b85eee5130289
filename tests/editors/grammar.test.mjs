// The extension's grammar in VS Code's own tokenizer, alone and next to HashiCorp's grammar.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { test } from "node:test";

const require = createRequire(path.join(process.env.VSCODE, "node_modules/code-server/lib/vscode/"));
const { Registry } = require("vscode-textmate");
const oniguruma = require("vscode-oniguruma");
await oniguruma.loadWASM(readFileSync(require.resolve("vscode-oniguruma/release/onig.wasm")));
const ours = require(path.join(import.meta.dirname, "../../editors/vscode/grammar.json"));
const official = require(path.join(process.env.VSCODE, "node_modules/tm-grammars/grammars/terraform.json"));

// Each case has code, a token in it, and the token's scope.
const CASES = [
  ['resource "a" b {', "resource", "entity.name.type"],
  ["a = [\n  for k in {}", "for", "keyword.control"],
  ["for = 5", "for", "variable.other"],
  ["a = rule.if", "if", "variable.other"],
  ["a = format(b)", "format", "support.function"],
  ["a = b[*].id", "*", "keyword.control.splat"],
  ["a = b.*.id", "*", "keyword.control.splat"],
  ["a = 1.5e3", "1.5e3", "constant.numeric"],
  ["a = null", "null", "constant.language"],
  ["a = null_resource.b", "null_resource", "variable.other"],
  ['a = 1 # "b', '# "b', "comment.line"],
  ["/*\na\n*/", "a", "comment.block"],
  ['a = "\\"//b"', "//b", "string.quoted.double"],
  ['a = "$${b}"', "b}", "string.quoted.double"],
  ['a = "${merge({}, b)}"', "b", "variable.other"],
  ['a = "unfinished\nb = 1', "b", "variable.other"],
  ["a = <<-END\nENDLESS\n  END", "ENDLESS", "string.unquoted.heredoc"],
  ["\na = <<-END\n%{ endif ~}\n  END", "endif", "keyword.control"],
  ['a = <<-END\n"\n  END\nb = 1', "b", "variable.other"],
];

const alone = await load(ours);
const alongside = await load(ours, official);
const withoutOurs = await load(official);

for (const [code, text, scope] of CASES) {
  test(JSON.stringify(code), () => {
    assert.equal(tokens(alone, code).find((token) => token.text === text).scopes.at(-1), scope);
    assert.deepEqual(tokens(alongside, code), tokens(withoutOurs, code));
  });
}

/** Returns the first of the installed grammars. */
function load(...installed) {
  const loadGrammar = async (scope) => installed.find((grammar) => grammar.scopeName === scope);
  return new Registry({ onigLib: oniguruma, loadGrammar }).loadGrammar(installed[0].scopeName);
}

/** Returns the text and scopes of each token, without the scope of the whole file. */
function tokens(grammar, code) {
  let state = null;
  return code.split("\n").flatMap((line) => {
    const result = grammar.tokenizeLine(line, state);
    state = result.ruleStack;
    return result.tokens.map(({ startIndex, endIndex, scopes }) => ({ text: line.slice(startIndex, endIndex), scopes: scopes.slice(1) }));
  });
}
