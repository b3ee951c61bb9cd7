// @ts-check
// Lets toLocaleLowerCase and toLocaleUpperCase accept the locales whose result is that of toLowerCase and toUpperCase.
// runtime.js still refuses the others.

/** @type {(name: "toLocaleLowerCase" | "toLocaleUpperCase", special: string[]) => void} */
function acceptLocales(name, special) {
	const method = String.prototype[name]
	/** @this {unknown} @param {any} locales */
	function value(locales) {
		const locale = Array.isArray(locales) ? locales[0] : locales // only the first one counts
		const language = typeof locale === "string" ? locale.split("-", 1)[0].toLowerCase() : ""
		const ordinary = locale === undefined || (/^[a-z]{2,3}$/.test(language) && !special.includes(language))
		return method.call(this, ordinary ? undefined : locales)
	}
	Object.defineProperty(String.prototype, name, { value })
}

// Azerbaijani, Lithuanian and Turkish treat the dot on an i differently. Greek and Armenian differ only in uppercase.
const DOTTED_I = ["az", "aze", "lt", "lit", "tr", "tur"]
acceptLocales("toLocaleLowerCase", DOTTED_I)
acceptLocales("toLocaleUpperCase", [...DOTTED_I, "el", "ell", "gre", "hy", "hye", "arm"])
