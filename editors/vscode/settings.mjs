// Writes a setting for each group into package.json, and one for each rule as `splat-ls rules` describes it.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";

const env = { ...process.env, PATH: `${path.resolve("../../.venv/bin")}:${process.env.PATH}` };
const rules = JSON.parse(execFileSync("splat-ls", ["rules", "--format", "json"], { env }));
const extension = JSON.parse(readFileSync("package.json", "utf8"));
const { configuration } = extension.contributes;
const others = Object.entries(configuration.properties).filter(([key]) => !key.startsWith("splatLs.rules."));
const severities = ["error", "warning", "information", "hint", "off"];
const groups = Object.entries({
  splat: "All rules about splats. A rule that's listed in settings.json keeps its own setting.",
  typecheck: "All rules about types, instances and names. Turn them off to check only splats and syntax. A rule that's listed in settings.json keeps its own setting.",
}).map(([name, markdownDescription], order) => [
  `splatLs.rules.${name}`,
  { order, scope: "resource", type: "string", enum: ["on", "off"], default: "on", markdownDescription },
]);
// These rules also report errors, although their usual severity is lower.
const raisedToError = ["duplicate-name", "map-splat", "single-value-splat"];
const describe = (code, summary) =>
  raisedToError.includes(code) ? `${summary}. By default, it's an error if the code is certain to fail.` : `${summary}.`;
const settings = rules.map(({ code, severity, summary }, index) => [
  `splatLs.rules.${code}`,
  { order: groups.length + index, scope: "resource", type: "string", enum: severities, default: severity, markdownDescription: describe(code, summary) },
]);
configuration.properties = Object.fromEntries([...groups, ...settings, ...others]);
writeFileSync("package.json", `${JSON.stringify(extension, null, 2)}\n`);
