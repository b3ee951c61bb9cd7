/** @type {[Intl.RelativeTimeFormatUnit, number][]} */
const units = [["day", 86400], ["hour", 3600], ["minute", 60]];

/** The widget's texts in one language. Their names are in strings.go. */
export class Strings {
  /**
   * @param {string} wanted a language tag, which may be malformed or unsupported
   * @param {Record<string, string>} [texts] from the server
   */
  constructor(wanted, texts) {
    const base = wanted.toLowerCase().split(/[-_]/)[0];
    this.language = texts ? wanted : Object.hasOwn(BUILTIN_STRINGS, base) ? base : "en";
    this.texts = {...BUILTIN_STRINGS[this.language], ...texts};
  }

  /**
   * @param {string} name
   * @param {string} [value] replaces {1}
   */
  get(name, value = "") {
    return (this.texts[name] ?? BUILTIN_STRINGS.en[name]).replace("{1}", () => value);
  }

  /**
   * @param {string} name
   * @param {number} n
   */
  count(name, n) {
    const form = `${name}.${new Intl.PluralRules(this.language).select(n)}`;
    return this.get(form in this.texts ? form : name, n.toLocaleString(this.language));
  }

  /**
   * Formats a time relative to now, or as a date if it is more than a week ago.
   * @param {Date} time
   */
  ago(time) {
    const seconds = (Date.now() - time.getTime()) / 1000;
    if (seconds >= 7 * 86400) return time.toLocaleDateString(this.language, {dateStyle: "medium"});
    const unit = units.find(([, length]) => seconds >= length);
    if (!unit) return this.get("justNow");
    return new Intl.RelativeTimeFormat(this.language).format(-Math.floor(seconds / unit[1]), unit[0]);
  }
}

/**
 * Returns the language that the host page declares for an element, or else the browser's.
 * @param {Element} element
 */
export const languageOf = (element) => element.closest("[lang]")?.getAttribute("lang") || navigator.language;
