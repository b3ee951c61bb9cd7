// Generates the types of the Python and TypeScript clients from the OpenAPI description: make clients.
// It reads the description from standard input.
// With --check, it changes nothing, and fails if a committed file is out of date.
import { execFileSync } from "node:child_process"
import { readFileSync, writeFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import { text as readStream } from "node:stream/consumers"

const root = join(import.meta.dirname, "..")
const tools = createRequire(join(root, ".ci/generators/"))
const { default: openapiTS, astToString } = tools("openapi-typescript")
const ts = tools("typescript")

const TAGS = ["Moderation", "Webhooks"]
/** The operations with other tags that the clients offer. */
const OPERATIONS = [
	"createSpaceSanction", "listSpaceSanctions", "appealSanction", "createSpaceAuthorNote", "listSpaceAuthorNotes",
	"createSpaceAuthorLabel", "listSpaceAuthorLabels", "listPolicies", "savePolicy",
]
const HEADER = "Generated from the OpenAPI description by `make clients`. Do not edit."
const PREFIX = "#/components/schemas/"

/** Runs a program in the repository's root, and returns its output. */
function run(program, args, input) {
	return execFileSync(program, args, { cwd: root, input, encoding: "utf8", maxBuffer: 1 << 26 })
}

/** Calls visit for every object in a JSON value. */
function walk(value, visit) {
	if (typeof value !== "object" || value === null) return
	visit(value)
	for (const member of Object.values(value)) walk(member, visit)
}

/** Returns the names of the schemas that a value refers to, directly or through other schemas. */
function referenced(schemas, value, names = new Set()) {
	walk(value, ({ $ref }) => {
		const name = $ref?.startsWith(PREFIX) && $ref.slice(PREFIX.length)
		if (name && !names.has(name)) referenced(schemas, schemas[name], names.add(name))
	})
	return names
}

/** Returns a description with only the schemas of the clients. Enums that the server may extend get `x-open`. */
function subset({ openapi, info, paths, webhooks, components: { schemas } }) {
	const operations = Object.values(paths).flatMap(Object.values)
		.filter((op) => TAGS.includes(op.tags?.[0]) || OPERATIONS.includes(op.operationId))
	const json = (body) => body?.content?.["application/json"]
	schemas.WebhookEntry.properties.event = { $ref: `${PREFIX}WebhookEvent` }
	const sent = referenced(schemas, operations.map((op) => json(op.requestBody)))
	const received = referenced(schemas, [
		operations.flatMap((op) => Object.values(op.responses).map(json)),
		webhooks,
		{ $ref: `${PREFIX}Problem` },
	])
	// An event's type stays closed, so that comparing it narrows the event.
	const tags = schemas.WebhookEvent.oneOf.map(({ $ref }) => schemas[$ref.slice(PREFIX.length)].allOf[1].properties.type)
	for (const name of received) {
		walk(schemas[name], (schema) => {
			if (Array.isArray(schema.enum) && !tags.includes(schema)) schema["x-open"] = true
		})
	}
	const names = [...new Set([...sent, ...received])].sort()
	const kept = Object.fromEntries(names.map((name) => [name, schemas[name]]))
	walk(kept, (schema) => {
		// Values stay plain JSON, and a field with a default stays optional.
		if (typeof schema.type === "string") for (const key of ["examples", "format", "default"]) delete schema[key]
	})
	return { openapi, info: { title: info.title, version: info.version }, paths: {}, components: { schemas: kept } }
}

async function typescript(description) {
	const f = ts.factory
	// Unlike plain string, "string & {}" keeps the known values in an editor's suggestions.
	const other = f.createIntersectionTypeNode([
		f.createKeywordTypeNode(ts.SyntaxKind.StringKeyword),
		f.createTypeLiteralNode([]),
	])
	const literal = (value) => f.createLiteralTypeNode(f.createStringLiteral(value))
	const ast = await openapiTS(description, {
		rootTypes: true,
		rootTypesNoSchemaPrefix: true,
		transform: (schema) => (schema["x-open"] ? f.createUnionTypeNode([...schema.enum.map(literal), other]) : undefined),
	})
	return `// ${HEADER}\n${astToString(ast)}`
}

function python(description) {
	walk(description, (schema) => {
		if (!schema["x-open"]) return
		schema.anyOf = [{ type: "string", enum: schema.enum }, { type: "string" }]
		for (const key of ["x-open", "type", "enum"]) delete schema[key]
	})
	const options = `--input-file-type openapi --output-model-type typing.TypedDict --target-python-version 3.11
		--enum-field-as-literal all --no-use-closed-typed-dict --use-schema-description --use-field-description
		--use-single-line-docstring --use-double-quotes --formatters builtin`.split(/\s+/)
	const args = ["-m", "datamodel_code_generator", ...options, "--custom-file-header", `# ${HEADER}`]
	return run(".ci/generators/python/bin/python", args, JSON.stringify(description))
}

/** Returns the declarations of the client's source. Errors in the source are left to tsc in make check. */
function declarations() {
	let text = ""
	const options = { allowJs: true, declaration: true, emitDeclarationOnly: true, strict: true, types: [],
		target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.NodeNext }
	ts.createProgram([join(root, "client/typescript/index.mjs")], options).emit(undefined, (_, out) => (text = out))
	return `// Generated from index.mjs by \`make clients\`. Do not edit.\nexport type * from "./types.js";\n${text}`
}

function update(path, text) {
	if (!process.argv.includes("--check")) {
		writeFileSync(join(root, path), text)
	} else if (readFileSync(join(root, path), "utf8") !== text) {
		console.error(`${path} is out of date. Run: make clients`)
		process.exitCode = 1
	}
}

const description = subset(JSON.parse(await readStream(process.stdin)))
update("client/typescript/types.d.ts", await typescript(structuredClone(description)))
update("client/typescript/index.d.mts", declarations())
update("client/python/ticketing_client/types.py", python(description))
