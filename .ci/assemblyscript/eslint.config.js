import typescript from "typescript-eslint"

export default [
	...typescript.configs.recommended,
	{
		// AssemblyScript has decorators on functions, which TypeScript's grammar does not allow.
		languageOptions: { parserOptions: { allowInvalidAST: true } },
		rules: {
			// AssemblyScript's standard library also groups functions in namespaces.
			"@typescript-eslint/no-namespace": "off",
			"@typescript-eslint/no-unused-vars": ["error", { argsIgnorePattern: "^_", varsIgnorePattern: "^ticketing" }],
		},
	},
]
